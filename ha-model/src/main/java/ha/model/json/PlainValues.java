package ha.model.json;

import java.util.function.BiConsumer;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/** Registers each {@link PlainValue} with Jackson, both as a value and as a map key. */
final class PlainValues {
  private final SimpleModule module = new SimpleModule("plain-values");

  private PlainValues() {}

  static SimpleModule module() {
    PlainValues values = new PlainValues();
    PlainValue.TEXTS.forEach(values::text);
    PlainValue.NUMBERS.forEach(values::number);
    return values.module;
  }

  private <T> void text(PlainValue<T, String> plain) {
    values(
        plain.type(),
        (json, value) -> json.writeString(plain.written(value)),
        json -> plain.read().apply(json.getValueAsString("")));
    keys(plain.type(), plain.write(), plain.read());
  }

  private <T> void number(PlainValue<T, Long> plain) {
    values(
        plain.type(),
        (json, value) -> json.writeNumber(plain.written(value)),
        json -> plain.read().apply(json.getLongValue()));
    keys(plain.type(), plain.write().andThen(String::valueOf), plain.read().compose(Long::valueOf));
  }

  private <T> void values(
      Class<T> type, BiConsumer<JsonGenerator, T> write, Function<JsonParser, T> read) {
    module.addSerializer(type, new Writer<>(write));
    module.addDeserializer(
        type,
        new ValueDeserializer<T>() {
          @Override
          public T deserialize(JsonParser json, DeserializationContext context)
              throws JacksonException {
            return read.apply(json);
          }
        });
  }

  private <T> void keys(Class<T> type, Function<T, String> write, Function<String, T> read) {
    module.addKeySerializer(
        type, new Writer<>((json, value) -> json.writeName(write.apply(value))));
    module.addKeyDeserializer(
        type,
        new KeyDeserializer() {
          @Override
          public Object deserializeKey(String key, DeserializationContext context)
              throws JacksonException {
            return read.apply(key);
          }
        });
  }

  private static final class Writer<T> extends ValueSerializer<T> {
    private final BiConsumer<JsonGenerator, T> write;

    Writer(BiConsumer<JsonGenerator, T> write) {
      this.write = write;
    }

    @Override
    public void serialize(T value, JsonGenerator json, SerializationContext context)
        throws JacksonException {
      write.accept(json, value);
    }
  }
}
