package ha.checks.fuzz;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** A package-private static method. Parsers need not be public to be fuzzed. */
record HiddenMethod(Method method) {
  static HiddenMethod of(String type, String name, Class<?>... parameters)
      throws ReflectiveOperationException {
    Method method = Class.forName(type).getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return new HiddenMethod(method);
  }

  /** Calls the method, and throws what it throws. */
  Object call(Object... arguments) throws Exception {
    try {
      return method.invoke(null, arguments);
    } catch (InvocationTargetException e) {
      switch (e.getCause()) {
        case Exception cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw e;
      }
    }
  }
}
