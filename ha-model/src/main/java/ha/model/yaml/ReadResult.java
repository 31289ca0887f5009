package ha.model.yaml;

import ha.model.definition.Definitions;
import ha.model.yaml.syntax.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The result of parsing a configuration.
 *
 * @param definitions present if there are no errors; warnings are allowed
 * @param findings all errors and warnings, sorted by position
 */
public record ReadResult(Optional<Definitions> definitions, List<Finding> findings) {
  public ReadResult {
    findings = List.copyOf(findings);
  }

  /** The first error, if any. */
  public Optional<Finding> error() {
    return findings.stream().filter(f -> f.severity() == Finding.Severity.ERROR).findFirst();
  }
}
