package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.syntax.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applying the suggested fixes leaves no findings. */
final class AdviceTest {
  private static final Pattern CONSTRAINT = Pattern.compile("- (order|together): \\[[^]]*]");
  private static final Pattern REVERSED =
      Pattern.compile("- (order|together): \\[(\\S+), (\\S+)] instead of the reversed constraint");
  private static final Pattern ATTRIBUTE = Pattern.compile("write (\\S+) instead of (\\S+)");
  private static final Pattern MAPPING = Pattern.compile("write (.+) instead of (\\S+): \\{…}");
  private static final Pattern OF_NODES = Pattern.compile("add 'attributes: \\{(\\S+): …}");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "attribute-nobody-sets",
        "drbd-not-promotable",
        "machine-without-its-file-system",
        "options-in-a-mapping",
        "untied-volume",
        "untied-volumes-by-number",
        "virtual-nodes",
        "volume-follows-its-file-system"
      })
  void leavesNothingToSay(String name) throws IOException {
    Path file = Path.of("src", "test", "resources", "broken", name + ".yaml");
    String text = Files.readString(file);
    List<Finding> findings = new YamlReader().read(name, text).findings();
    for (Finding finding : findings) {
      text = followed(finding, text);
    }

    assertThat(findings).isNotEmpty();
    assertThat(new YamlReader().read(name, text).findings()).as(text).isEmpty();
  }

  private static String followed(Finding finding, String text) {
    String fix = finding.fix();
    Matcher reversed = REVERSED.matcher(fix);
    String result = text;
    if (reversed.find()) {
      String old =
          "- " + reversed.group(1) + ": [" + reversed.group(3) + ", " + reversed.group(2) + "]";
      result = result.replace(old, "");
    }
    for (MatchResult line : CONSTRAINT.matcher(fix).results().toList()) {
      result +=
          (result.contains("\nconstraints:") ? "" : "constraints:\n") + "  " + line.group() + "\n";
    }
    List<String> lines = new java.util.ArrayList<>(result.lines().toList());
    int at = finding.position().line() - 1;
    lines.set(at, line(fix, lines.get(at)));
    return OF_NODES
            .matcher(fix)
            .results()
            .findFirst()
            .map(m ->
                String.join("\n", lines)
                    .replaceFirst("fence: ", "attributes: {" + m.group(1) + ": a}, fence: "))
            .orElse(String.join("\n", lines))
            .replace(
                "{name: two}",
                fix.contains("detection: 10s") ? "{name: two, detection: 10s}" : "{name: two}")
        + "\n";
  }

  private static String line(String fix, String line) {
    if (fix.contains("instead of clone")) {
      return line.replace("clone: true", "promotable: {notify: true}");
    }
    if (fix.equals("write promotable: {notify: true}")) {
      return line.substring(0, line.lastIndexOf('}')) + ", promotable: {notify: true}}";
    }
    if (fix.equals("write clone: {interleave: true}")) {
      return line.replace("clone: true", "clone: {interleave: true}");
    }
    if (fix.equals("write promotable: {interleave: true}")) {
      return line.replace("promotable: true", "promotable: {interleave: true}");
    }
    Matcher mapping = MAPPING.matcher(fix);
    if (mapping.matches()) {
      return line.replaceFirst(mapping.group(2) + ": \\{[^}]*}", mapping.group(1));
    }
    Matcher attribute = ATTRIBUTE.matcher(fix);
    return attribute.matches() ? line.replace(attribute.group(2), attribute.group(1)) : line;
  }
}
