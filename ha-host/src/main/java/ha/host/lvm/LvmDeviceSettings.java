package ha.host.lvm;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The section {@code devices} of LVM's configuration. */
public record LvmDeviceSettings(List<String> lines) {
  private static final Pattern RULE = Pattern.compile("\"([ar])[^\"]([^\"]*)[^\"]\"");

  public boolean usesDevicesFile() {
    return lines.contains("use_devicesfile=1");
  }

  /**
   * The first matching rule of the global filter decides for each name of a device. LVM uses the
   * device if a rule accepts any name, or if no rule matches.
   *
   * @throws java.util.regex.PatternSyntaxException if Java cannot read a rule
   */
  public boolean rejects(List<String> names) {
    List<String> actions = names.stream().flatMap(name -> action(name).stream()).toList();
    return actions.contains("r") && !actions.contains("a");
  }

  /** False if the global filter is LVM's default, which accepts all devices. */
  public boolean hasOwnGlobalFilter() {
    return rules().anyMatch(rule -> !rule.group().matches("\"a.\\.\\*.\""));
  }

  private Stream<MatchResult> rules() {
    return lines.stream()
        .filter(line -> line.startsWith("global_filter="))
        .flatMap(line -> RULE.matcher(line).results());
  }

  private Optional<String> action(String device) {
    return rules()
        .filter(rule -> Pattern.compile(rule.group(2).replace("\\\\", "\\")).matcher(device).find())
        .findFirst()
        .map(rule -> rule.group(1));
  }
}
