package ha.model.yaml.read;

import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Suggests a fix for options that are nested in a mapping but must be written inline. */
final class InlineOptions {
  private InlineOptions() {}

  /** The replacement for {@code name} and its mapping, if the mapping has any of these keys. */
  static Optional<String> advice(String name, Yaml value, Keys keys) {
    List<Yaml.Entry> entries = value.entries();
    boolean known = entries.stream().anyMatch(entry -> key(entry, keys).isPresent());
    boolean plain = entries.stream().allMatch(entry -> entry.value() instanceof Yaml.Scalar);
    return known && plain
        ? Optional.of(
            entries.stream()
                .map(entry -> written(entry, keys))
                .collect(Collectors.joining(", ", "write ", " instead of " + name + ": {…}")))
        : Optional.empty();
  }

  private static Optional<Key> key(Yaml.Entry entry, Keys keys) {
    return keys.find(entry.key())
        .or(() -> Spelling.nearest(entry.key(), keys.names()).flatMap(keys::find));
  }

  private static String written(Yaml.Entry entry, Keys keys) {
    String text = entry.value().asText().orElse("");
    Optional<Key> key = key(entry, keys);
    String value =
        key.filter(known -> known.kind().read(text).isEmpty())
            .flatMap(known -> known.kind().meant(text))
            .orElse(text);
    return key.map(Key::name).filter(name -> !name.startsWith(Keys.OWN_PREFIX)).orElse(entry.key())
        + ": "
        + value;
  }
}
