package ha.host.lvm;

import java.util.List;
import java.util.regex.Pattern;

/** The section {@code devices} of LVM's configuration. */
public record LvmDeviceSettings(List<String> lines) {
  private static final Pattern RULE = Pattern.compile("\"([ar])[^\"]([^\"]*)[^\"]\"");

  public boolean usesDevicesFile() {
    return lines.contains("use_devicesfile=1");
  }

  /**
   * The first matching rule of the global filter decides. A device that matches no rule is
   * accepted.
   *
   * @throws java.util.regex.PatternSyntaxException if Java cannot read a rule
   */
  public boolean rejects(String device) {
    return lines.stream()
        .filter(line -> line.startsWith("global_filter="))
        .flatMap(line -> RULE.matcher(line).results())
        .filter(rule -> Pattern.compile(rule.group(2).replace("\\\\", "\\")).matcher(device).find())
        .findFirst()
        .filter(rule -> rule.group(1).equals("r"))
        .isPresent();
  }
}
