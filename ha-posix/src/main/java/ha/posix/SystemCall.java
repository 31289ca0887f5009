package ha.posix;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Calls a C library function that Java has no API for. Blocks if the function does. Thread-safe.
 */
public final class SystemCall {
  private static final StructLayout STATE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));

  private final String name;
  private final MethodHandle handle;

  private SystemCall(String name, MethodHandle handle) {
    this.name = name;
    this.handle = handle;
  }

  /**
   * The result of a call.
   *
   * @param value what the function returned; negative if it failed
   * @param error errno(3); 0 if it did not fail
   */
  public record Result(long value, int error) {}

  /**
   * A function that returns an {@code int}.
   *
   * @param parameters as in the manual: a wrong one can crash the process
   */
  public static SystemCall of(String name, MemoryLayout... parameters) {
    return link(name, FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters));
  }

  /** Whether the C library of this machine has that function. */
  public static boolean exists(String name) {
    return Linker.nativeLinker().defaultLookup().find(name).isPresent();
  }

  /** A function that returns a number of bytes. */
  public static SystemCall ofBytes(String name, MemoryLayout... parameters) {
    return link(name, FunctionDescriptor.of(ValueLayout.JAVA_LONG, parameters));
  }

  /** A function that returns an {@code int} and whose last parameter is variadic. */
  public static SystemCall variadic(String name, MemoryLayout... parameters) {
    return link(
        name,
        FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters),
        Linker.Option.firstVariadicArg(parameters.length - 1));
  }

  // Restricted because a wrong signature could crash the process.
  @SuppressWarnings("restricted")
  private static SystemCall link(
      String name, FunctionDescriptor signature, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    Linker.Option[] all = Arrays.copyOf(options, options.length + 1);
    all[options.length] = Linker.Option.captureCallState("errno");
    return new SystemCall(
        name, linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, all));
  }

  /** Calls it with arguments of exactly the parameters' types. */
  public Result call(Object... arguments) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(STATE);
      Object[] all = new Object[arguments.length + 1];
      all[0] = state;
      System.arraycopy(arguments, 0, all, 1, arguments.length);
      long value = ((Number) handle.invokeWithArguments(all)).longValue();
      return new Result(value, value < 0 ? (int) ERRNO.get(state, 0L) : 0);
    } catch (Throwable e) {
      throw new IllegalStateException(name + "(2) cannot be called", e);
    }
  }

  @Override
  public String toString() {
    return name + "(2)";
  }
}
