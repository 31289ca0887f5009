package ha.model.yaml.check;

import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.Definitions;
import ha.model.definition.NamePattern;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.List;
import java.util.regex.Pattern;

/** Checks that every plan can afford to match the locations' regular expressions. */
final class PatternChecks {
  /** Characters that all expressions together may read. */
  private static final long MAX_READS = 50_000_000;

  private final List<String> names;
  private long reads;

  private PatternChecks(Definitions definitions) {
    this.names =
        definitions.resources().values().stream()
            .flatMap(resource -> resource.withParts().stream())
            .map(part -> part.id().value())
            .toList();
  }

  static void run(Definitions definitions, Findings findings) {
    PatternChecks checks = new PatternChecks(definitions);
    for (Constraint constraint : definitions.constraints()) {
      if (constraint instanceof Constraint.Location location
          && location.resources() instanceof Selector.Pattern selector
          && NamePattern.compile(selector.expression()).filter(checks::isTooSlow).isPresent()) {
        findings.error(
            FindingCode.CONFIG_TOO_LARGE,
            location.position(),
            "matching '" + selector.expression() + "' with the resource names takes too long",
            "a regular expression without nested repetition",
            "simplify the expression, or list the resources");
        return;
      }
    }
  }

  private boolean isTooSlow(Pattern pattern) {
    for (String name : names) {
      NamePattern.Search search = NamePattern.search(pattern, name);
      reads += search.reads() + 1;
      if (search.abandoned() || reads > MAX_READS) {
        return true;
      }
    }
    return false;
  }
}
