package ha.host.drbd;

import ha.host.ToolText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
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

  private static final Pattern FILE = Pattern.compile("(?m)^# defined at (/.*):\\d+$");
  private static final Pattern VOLUME = Pattern.compile("\\bvolume\\s+([0-9]{1,5})\\s*\\{");
  private static final Pattern BACKING = Pattern.compile("(?m)^\\s*disk\\s+\"?(/[^\\s;\"]+)");

  /** A DRBD device of one host. {@code backing} is empty without a disk. */
  public record LocalDevice(String resource, int volume, int minor, String backing) {
    /** The device, and the links that DRBD's udev rules create for it. */
    public List<String> names() {
      String link = "/dev/drbd/by-res/" + resource;
      return Stream.of(
              "/dev/drbd" + minor,
              link + "/" + volume,
              volume == 0 ? link : "",
              backing.replaceFirst("^/dev/", "/dev/drbd/by-disk/"))
          .filter(name -> name.startsWith("/dev/drbd"))
          .toList();
    }
  }

  /** The file that defines the resource. */
  public Optional<String> file() {
    return ToolText.found(FILE, text).findFirst();
  }

  /** The dump repeats inherited devices in the section of each host. */
  public List<LocalDevice> devices(String resource, String host) {
    Matcher on =
        Pattern.compile("(?m)^\\s*on\\s+\"?" + Pattern.quote(host) + "[.\"\\s][^{]*\\{")
            .matcher(text);
    if (!on.find()) {
      return List.of();
    }
    String own = DrbdConf.section(text, on.end());
    Map<Integer, String> volumes = new TreeMap<>();
    VOLUME
        .matcher(own)
        .results()
        .forEach(
            one -> volumes.put(Integer.valueOf(one.group(1)), DrbdConf.section(own, one.end())));
    List<LocalDevice> devices = new ArrayList<>();
    (volumes.isEmpty() ? Map.of(0, own) : volumes)
        .forEach((number, settings) ->
            new DrbdDump(settings)
                .minors()
                .forEach(minor ->
                    devices.add(
                        new LocalDevice(
                            resource,
                            number,
                            minor,
                            ToolText.found(BACKING, settings).findFirst().orElse("")))));
    return List.copyOf(devices);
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
