package ha.model.yaml.read;

import ha.model.ClosestName;
import ha.model.key.Keys;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import ha.model.yaml.syntax.Yaml;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Reports a misspelled resource key and then reads it as the intended key. Otherwise a typo such as
 * {@code promotabel} would also cause an error at each reference to the promoted role.
 */
public record MisspelledKeys(Keys keys, Findings findings) {

  /** The whole file with its resource keys corrected. */
  public Yaml mended(Yaml root) {
    return values(
        root,
        section ->
            section.key().equals("resources")
                ? values(section.value(), this::resource)
                : section.value());
  }

  private Yaml resource(Yaml.Entry resource) {
    return resource.value().has(BundleReader.CONTAINERS)
        ? resource.value()
        : entries(
            resource.value(),
            entry -> keys.find(entry.key()).isPresent() ? entry : meant(entry, resource));
  }

  private Yaml.Entry meant(Yaml.Entry entry, Yaml.Entry resource) {
    Optional<String> meant =
        ClosestName.to(entry.key(), keys.names())
            .filter(key -> !key.equals("options") && !resource.value().has(key));
    meant.ifPresent(key ->
        findings.error(
            FindingCode.CONFIG_UNKNOWN_KEY,
            entry.position(),
            "unknown key '" + entry.key() + "' in resource '" + resource.key() + "'",
            "a key that is listed in docs/reference/configuration.md",
            "write " + key));
    return new Yaml.Entry(meant.orElse(entry.key()), entry.position(), entry.value());
  }

  private static Yaml values(Yaml mapping, Function<Yaml.Entry, Yaml> change) {
    return entries(mapping, e -> new Yaml.Entry(e.key(), e.position(), change.apply(e)));
  }

  private static Yaml entries(Yaml value, UnaryOperator<Yaml.Entry> change) {
    return value instanceof Yaml.Mapping
        ? new Yaml.Mapping(value.entries().stream().map(change).toList(), value.position())
        : value;
  }
}
