package ha.specs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A TLC configuration, from a file named {@code MODEL-SCENARIO.cfg}.
 *
 * <p>Comments in the file declare variants that must fail: {@code \* violates PROPERTY}, optionally
 * followed by {@code with CONSTANT = VALUE; ...}.
 *
 * @param model the name of the TLA+ module
 * @param name the name of the test, unique among all configurations
 */
record ModelConfig(String model, String name, String text) {
  private static final String VIOLATES = "\\* violates";
  private static final Pattern VARIANT = Pattern.compile("\\\\\\* violates (\\w+)(?: with (.+))?");

  static ModelConfig read(Path file) throws IOException {
    String name = file.getFileName().toString().replace(".cfg", "");
    return new ModelConfig(name.split("-", 2)[0], name, Files.readString(file));
  }

  /** Each variant checks one property only, so it cannot fail because of another one. */
  List<ModelConfig> variants() {
    return text.lines().filter(line -> line.startsWith(VIOLATES)).map(this::variant).toList();
  }

  private ModelConfig variant(String line) {
    Matcher declared = VARIANT.matcher(line);
    if (!declared.matches()) {
      throw new IllegalArgumentException(
          name + ": expected 'violates PROPERTY [with CONSTANT = VALUE; ...]' in: " + line);
    }
    String property = declared.group(1);
    boolean temporal = Pattern.compile("(?m)^PROPERTIES .*\\b" + property).matcher(text).find();
    String changed =
        text.replaceAll("(?m)^(INVARIANTS|PROPERTIES|\\\\\\*).*\n", "")
            + (temporal ? "PROPERTIES " : "INVARIANTS ")
            + property
            + "\n";
    String assignments = declared.group(2);
    for (String assignment : assignments == null ? new String[0] : assignments.split("; ")) {
      changed = assign(changed, assignment);
    }
    return new ModelConfig(model, name + line.substring(2), changed);
  }

  private String assign(String config, String assignment) {
    String constant = assignment.split(" ", 2)[0];
    Matcher old = Pattern.compile("(?m)^  " + Pattern.quote(constant) + " = .*").matcher(config);
    if (!old.find()) {
      throw new IllegalArgumentException(name + " does not set the constant " + constant);
    }
    return old.replaceFirst(Matcher.quoteReplacement("  " + assignment));
  }
}
