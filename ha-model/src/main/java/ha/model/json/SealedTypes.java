package ha.model.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.jsontype.NamedType;

/**
 * Identifies the records of a sealed interface by their simple names, or by {@link JsonTypeName} if
 * the serialized name differs.
 */
final class SealedTypes extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1L;
  private static final JsonTypeInfo.Value BY_NAME =
      JsonTypeInfo.Value.construct(
          JsonTypeInfo.Id.NAME, JsonTypeInfo.As.PROPERTY, "type", null, false, true, false);

  @Override
  public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(
      MapperConfig<?> config, Annotated annotated) {
    if (annotated instanceof AnnotatedClass type && sealedRoot(type.getRawType()) != null) {
      return BY_NAME;
    }
    return super.findPolymorphicTypeInfo(config, annotated);
  }

  @Override
  public @Nullable List<NamedType> findSubtypes(MapperConfig<?> config, Annotated annotated) {
    if (!(annotated instanceof AnnotatedClass type) || !type.getRawType().isSealed()) {
      return super.findSubtypes(config, annotated);
    }
    List<NamedType> found = new ArrayList<>();
    Deque<Class<?>> open = new ArrayDeque<>(List.of(type.getRawType()));
    while (!open.isEmpty()) {
      Class<?> next = open.pop();
      if (next.isSealed()) {
        open.addAll(List.of(next.getPermittedSubclasses()));
      } else {
        found.add(new NamedType(next, nameOf(next)));
      }
    }
    return found;
  }

  @Override
  public @Nullable String findTypeName(MapperConfig<?> config, AnnotatedClass type) {
    Class<?> raw = type.getRawType();
    return raw.isRecord() && sealedRoot(raw) != null
        ? nameOf(raw)
        : super.findTypeName(config, type);
  }

  static String nameOf(Class<?> type) {
    JsonTypeName given = type.getAnnotation(JsonTypeName.class);
    return given == null ? type.getSimpleName() : given.value();
  }

  static @Nullable Class<?> sealedRoot(Class<?> type) {
    if (type.isInterface()) {
      return type.isSealed() ? type : null;
    }
    if (!type.isRecord()) {
      return null;
    }
    for (Class<?> parent : type.getInterfaces()) {
      if (parent.isSealed()) {
        return parent;
      }
    }
    return null;
  }
}
