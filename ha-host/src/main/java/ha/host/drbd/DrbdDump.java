package ha.host.drbd;

import ha.host.ToolText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The configuration that {@code drbdadm dump} prints. */
public record DrbdDump(String text) {
  public static final DrbdDump EMPTY = new DrbdDump("");

  private static final Pattern RESOURCE = Pattern.compile("(?m)^resource\\s+\"?([^\\s\"{]+)");
  private static final Pattern MINOR =
      Pattern.compile("(?m)^\\s*device\\s[^;]*?(?:minor\\s+|/dev/drbd)([0-9]{1,7})\\s*;");
  private static final Pattern PORT =
      Pattern.compile("(?m)^\\s*(?:address|host)\\s[^;]*:([0-9]{1,5})\\s*;");
  private static final Pattern AT_BOOT = Pattern.compile("(?m)^\\s*become-primary-on\\s+[^;]+;");
  private static final Pattern AUTO_PROMOTE =
      Pattern.compile("(?m)^\\s*auto-promote\\s*(\\w*)\\s*;");

  private static final Pattern PROTOCOL = Pattern.compile("(?m)^\\s*protocol\\s+(\\w)\\s*;");
  private static final Pattern HANDLER =
      Pattern.compile("(?m)^\\s*fence-peer\\s(?:[^;]*[\\s\"])?(/[^\\s\";]*had-fence-peer)");

  private static final Pattern SECTION = Pattern.compile("(?m)^(?=resource\\s)");
  private static final Pattern ADDRESS =
      Pattern.compile("\\baddress\\s+(?:ipv[46]\\s+)?\\[?([0-9a-fA-F.:]+)]?:([0-9]{1,5})\\s*;");

  /** A numeric address on which a replica listens. */
  public record DrbdAddress(String host, int port) {}

  /** The addresses of all hosts of a resource. */
  public List<DrbdAddress> addresses(String resource) {
    return SECTION
        .splitAsStream(text)
        .filter(section -> new DrbdDump(section).resources().anyMatch(resource::equals))
        .flatMap(section -> ADDRESS.matcher(section).results())
        .map(match -> new DrbdAddress(match.group(1), Integer.parseInt(match.group(2))))
        .toList();
  }

  /** The path of our fence-peer handler, if it is absolute. The resource overrides "common". */
  public Optional<String> fenceHandler() {
    return ToolText.found(HANDLER, text).reduce((_, last) -> last);
  }

  /** True if a write completes only after it has reached the peer's disk. */
  public boolean isSynchronous() {
    return ToolText.found(PROTOCOL, text).reduce("C", (_, last) -> last).equalsIgnoreCase("C");
  }

  public Stream<String> resources() {
    return ToolText.found(RESOURCE, text);
  }

  public Stream<Integer> minors() {
    return ToolText.found(MINOR, text).map(Integer::valueOf);
  }

  public Stream<Integer> ports() {
    return ToolText.found(PORT, text).map(Integer::valueOf);
  }

  public DrbdConf settings() {
    return DrbdConf.read(text);
  }

  public boolean promotesAtBoot() {
    return AT_BOOT.matcher(text).find();
  }

  /** For DRBD 9. The resource is printed after "common" and overrides it. */
  public boolean promotesAutomatically() {
    return !ToolText.found(AUTO_PROMOTE, text)
        .reduce("yes", (_, last) -> last)
        .matches("no|false|off");
  }
}
