package ha.cli.command.support;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.function.Consumer;

/**
 * Notes the first Ctrl-C instead of exiting. A shutdown hook would also run when an SSH connection
 * is lost. The compiler warns about {@code sun.misc.Signal}, so it is used through reflection.
 */
public final class ControlC implements AutoCloseable {
  private final Method install;
  private final Object signal;
  private final Object former;
  private volatile boolean pressed;

  public ControlC() {
    try {
      Class<?> type = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      install = type.getMethod("handle", type, handler);
      signal = type.getConstructor(String.class).newInstance("INT");
      Consumer<Object> note = _ -> pressed = true;
      var target =
          MethodHandles.publicLookup()
              .findVirtual(
                  Consumer.class, "accept", MethodType.methodType(void.class, Object.class))
              .bindTo(note);
      former =
          install.invoke(null, signal, MethodHandleProxies.asInterfaceInstance(handler, target));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this Java runtime cannot handle signals", e);
    }
  }

  /** True once. A second Ctrl-C then exits as usual. */
  public boolean take() {
    if (!pressed) {
      return false;
    }
    close();
    pressed = false;
    return true;
  }

  @Override
  public void close() {
    try {
      install.invoke(null, signal, former);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this Java runtime cannot handle signals", e);
    }
  }
}
