package ha.model.yaml;

import ha.model.key.Keys;
import ha.model.yaml.read.CronValidator;
import ha.model.yaml.read.DefinedNames;
import ha.model.yaml.read.Fields;
import ha.model.yaml.read.ReadContext;
import ha.model.yaml.syntax.DuplicateKeys;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import ha.model.yaml.syntax.YamlParser;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Parses and validates a small file of scalar keys. Not thread-safe. */
public final class PlainFile {
  private final Findings findings = new Findings();
  private final Optional<Fields> fields;

  /**
   * Reads a file's text.
   *
   * @param label the file name to use in findings
   * @param keys the allowed keys
   */
  public PlainFile(String label, String text, Keys keys, DuplicateKeys repeated) {
    fields =
        YamlParser.parse(label, text, findings, repeated)
            .flatMap(root ->
                new ReadContext(
                        findings,
                        CronValidator.SHAPE_ONLY,
                        Optional.empty(),
                        new DefinedNames(root, findings))
                    .fields(root, Fields.WHOLE_FILE, keys));
    keys.names().forEach(this::value);
  }

  /** The configured value in normalized form. */
  public Optional<String> value(String key) {
    return fields.flatMap(all -> all.given(key));
  }

  /** Reports a value that fails a check beyond its declared type. */
  void require(String key, Predicate<String> good, String expected, String fix) {
    if (value(key).filter(good.negate()).isPresent()) {
      fields.orElseThrow().wrong(key, expected, fix);
    }
  }

  /** Warns that a key names another host. */
  void warnOfOtherHost(String key, String message, String fix) {
    fields
        .flatMap(all -> all.entry(key))
        .ifPresent(entry ->
            findings.warning(
                FindingCode.HOSTNAME_MISMATCH, entry.value().position(), message, "", fix));
  }

  /** All findings, sorted by position. */
  public List<Finding> findings() {
    return findings.sorted();
  }
}
