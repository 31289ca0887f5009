package ha.model.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.deser.std.StdValueInstantiator;
import tools.jackson.databind.introspect.AnnotatedConstructor;
import tools.jackson.databind.module.SimpleModule;

/**
 * Lets Jackson call constructors by reflection. Its own method handles make the JVM generate
 * classes for each signature, and the startup cache of {@code hactl} cannot store those.
 */
final class RecordConstructors extends ValueInstantiators.Base {
  private RecordConstructors() {}

  static SimpleModule module() {
    return new SimpleModule("record-constructors") {
      private static final long serialVersionUID = 1L;

      @Override
      public void setupModule(SetupContext context) {
        context.addValueInstantiators(new RecordConstructors());
      }
    };
  }

  @Override
  public ValueInstantiator modifyValueInstantiator(
      DeserializationConfig config, BeanDescription.Supplier type, ValueInstantiator usual) {
    return usual instanceof StdValueInstantiator standard
            && standard.getWithArgsCreator() instanceof AnnotatedConstructor constructor
        ? new ByReflection(standard, constructor.getAnnotated())
        : usual;
  }

  private static final class ByReflection extends StdValueInstantiator {
    private final Constructor<?> constructor;

    ByReflection(StdValueInstantiator standard, Constructor<?> constructor) {
      super(standard);
      this.constructor = constructor;
    }

    @Override
    public Object createFromObjectWith(DeserializationContext context, Object[] arguments) {
      try {
        return constructor.newInstance(arguments);
      } catch (ReflectiveOperationException e) {
        Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
        return context.handleInstantiationProblem(_valueClass, arguments, cause);
      }
    }
  }
}
