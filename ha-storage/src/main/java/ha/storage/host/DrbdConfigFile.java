package ha.storage.host;

import ha.agents.drbd.ManagedDrbdFile;
import ha.model.NodeName;
import ha.model.definition.ResyncRates;
import ha.model.volume.ManagedVolume;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The text of a managed volume's file in {@code /etc/drbd.d}, apart from its {@link SecretLines}.
 */
public record DrbdConfigFile(ManagedVolume volume, boolean drbd9, ResyncRates rates) {
  public static final String HANDLER = "had-fence-peer";

  /** DRBD requests at most half of these 4 KiB buffers per 100 ms, which allows 1.5 GiB/s. */
  private static final String MAX_BUFFERS = "80000";

  /** Gives the agent time to attach the last good disk again after an error. */
  static final Map<String, String> RESOURCE_OPTIONS = Map.of("on-no-data-accessible", "suspend-io");

  private static final int DEFAULT_EXTENTS = 1237;

  /** The limit of the default metadata layout (drbd.conf(5)), so existing metadata can be kept. */
  private static final int MAX_EXTENTS = 6433;

  static final String FENCING = "resource-and-stonith";

  /** Reports to DRBD that the peer is outdated. No other replica exists that could be promoted. */
  private static final String SINGLE_HANDLER = "exit 4";

  private static final Pattern HANDLER_LINE = Pattern.compile("\\bfence-peer\\s[^;]*;");
  private static final String CHECKSUM =
      "  # The cluster updates the lines above unless you edit them. Checksum: ";
  private static final String HOST_SECTION = "\n  on ";
  private static final Pattern SETTINGS_SECTION = Pattern.compile("\\b(net|disk|options)\\s*\\{");

  private static final Pattern SIZE_SECTION = Pattern.compile("disk \\{ size \\d+k; }");

  /** Otherwise DRBD 9 promotes a replica when any program opens it. */
  private static final String NO_AUTO_PROMOTE = "    auto-promote no;\n";

  /** The disk options in the files of older versions, which have no checksum. */
  private static final String LEGACY_DISK_OPTIONS = "    resync-rate 10M;\n    c-fill-target 1M;\n";

  public DrbdConfigFile(ManagedVolume volume, boolean drbd9) {
    this(volume, drbd9, ResyncRates.DEFAULT);
  }

  /**
   * DRBD disconnects if its peer has not completed a write {@code ko-count} times {@code timeout}
   * after it was sent: 9 s, which is more than the 7 s of a server disk's error recovery. A cluster
   * file system keeps the default of 21 s, because a disconnection there gets a server fenced.
   */
  static Map<String, String> netOptions(ManagedVolume volume) {
    return volume.hasClusterFileSystem()
        ? Map.of("max-buffers", MAX_BUFFERS)
        : Map.of("max-buffers", MAX_BUFFERS, "ko-count", "3");
  }

  /**
   * The values are spelled as {@code drbdsetup show} prints them. DRBD requests data every 100 ms,
   * so a fixed {@code c-fill-target} limits the rate. Keeping 200 ms of data in flight suits any
   * disk and link.
   */
  static Map<String, String> diskOptions(ResyncRates rates) {
    return Map.of(
        "c-plan-ahead",
        "5",
        "c-fill-target",
        "0s",
        "c-delay-target",
        "2",
        "resync-rate",
        rates.minimum() * 1024 + "k",
        "c-min-rate",
        rates.minimum() * 1024 + "k",
        "c-max-rate",
        rates.maximum() * 1024 + "k");
  }

  /**
   * A write outside the activity log first waits for a write of DRBD's metadata. Each extent covers
   * 4 MiB. Empty if DRBD's default covers the largest disk.
   */
  static Map<String, String> activityLog(ManagedVolume volume) {
    long extents =
        volume.disks().stream()
            .mapToLong(disk -> Math.ceilDiv(disk.bytes(), 4 << 20))
            .max()
            .orElse(0);
    return extents > DEFAULT_EXTENTS
        ? Map.of("al-extents", Long.toString(Math.min(extents, MAX_EXTENTS)))
        : Map.of();
  }

  static String path(ManagedVolume volume) {
    return ManagedDrbdFile.path(volume.name().value());
  }

  /** The first line. A file without it is never changed or deleted. */
  static String mark(ManagedVolume volume) {
    return ManagedDrbdFile.mark(volume.id());
  }

  /**
   * For the cluster's use: a Primary that loses its peer suspends its writes and asks the cluster.
   */
  public String withFencing(String handler) {
    return currentSettings() + handlers(volume.isSingle() ? SINGLE_HANDLER : handler) + hosts();
  }

  private static String handlers(String handler) {
    return section("handlers", "    " + handlerLine(handler) + "\n");
  }

  private static String handlerLine(String handler) {
    return "fence-peer \"" + handler + "\";";
  }

  /**
   * The file {@code old} with the same disks, but only this node. Empty if its layout was edited.
   */
  static Optional<String> withoutPeer(String old, NodeName self) {
    Matcher own =
        Pattern.compile("(?ms)^  on " + Pattern.quote(self.value()) + " \\{\n.*?^  }\n")
            .matcher(old);
    return own.find()
        ? withHandler(
            old.substring(0, old.indexOf(HOST_SECTION) + 1) + singleHosts(own.group()),
            SINGLE_HANDLER)
        : Optional.empty();
  }

  /** The inverse of {@link #withoutPeer}. */
  Optional<String> withPeer(String old, String handler) {
    return withCurrentDisks(old).flatMap(text -> withHandler(text, handler));
  }

  private static Optional<String> withHandler(String text, String handler) {
    Matcher line = HANDLER_LINE.matcher(text);
    return line.find()
        ? Optional.of(line.replaceAll(Matcher.quoteReplacement(handlerLine(handler))))
        : Optional.empty();
  }

  /** With loopback addresses, an old replica on another server can never connect. */
  private static String singleHosts(String own) {
    String address = "\\baddress\\s[^;]*:";
    return own.replaceFirst(address, "address ipv4 127.0.0.1:")
        + own.replaceFirst(address, "address ipv4 127.0.0.2:")
            .replaceFirst("on \\S+", "on " + ManagedDrbdFile.NO_PEER)
        + "}\n";
  }

  /**
   * The file with the current settings, or empty if a user has edited its settings. The secret,
   * handlers, disks and addresses are kept.
   */
  Optional<String> updated(String file) {
    String old = SecretLines.without(file);
    String expected =
        old.contains(CHECKSUM)
            ? withChecksum(old.substring(0, old.indexOf(CHECKSUM)))
            : text(FENCING, volume.hasClusterFileSystem(), "", LEGACY_DISK_OPTIONS);
    if (!old.startsWith(mark(volume)) || !old.startsWith(expected)) {
      return Optional.empty();
    }
    String rest = old.substring(expected.length()).replace(section("options", NO_AUTO_PROMOTE), "");
    return SETTINGS_SECTION.matcher(SIZE_SECTION.matcher(rest).replaceAll("")).find()
        ? Optional.empty()
        : Optional.of(SecretLines.keptFrom(file, currentSettings() + rest));
  }

  /**
   * For a volume without data. The cluster does not know it yet, and would never resume its writes.
   */
  String withoutFencing() {
    Map<String, String> options = Map.of("on-no-data-accessible", "io-error");
    // With a fencing policy, the metadata records that no newer replica exists.
    return (volume.isSingle()
            ? settings(FENCING, false, options) + handlers(SINGLE_HANDLER)
            : settings("dont-care", true, options))
        + new DrbdConfigFile(volume.disk(0), drbd9).hosts();
  }

  /**
   * The file {@code old} with this volume's disks and addresses. Empty if its layout was edited.
   */
  Optional<String> withCurrentDisks(String old) {
    int start = old.indexOf(HOST_SECTION);
    return start < 0 ? Optional.empty() : Optional.of(old.substring(0, start + 1) + hosts());
  }

  private String currentSettings() {
    return withChecksum(settings(FENCING, volume.hasClusterFileSystem(), RESOURCE_OPTIONS));
  }

  private static String withChecksum(String settings) {
    return settings + CHECKSUM + Integer.toHexString(settings.hashCode()) + "\n";
  }

  private String settings(
      String fencingPolicy, boolean twoPrimaries, Map<String, String> resourceOptions) {
    return text(
            fencingPolicy,
            twoPrimaries,
            lines(netOptions(volume)),
            lines(activityLog(volume)) + lines(diskOptions(rates)))
        + section("options", lines(resourceOptions) + (drbd9 ? NO_AUTO_PROMOTE : ""));
  }

  private static String section(String name, String lines) {
    return "  " + name + " {\n" + lines + "  }\n";
  }

  private static String lines(Map<String, String> options) {
    return options.entrySet().stream()
        .map(option -> "    " + option.getKey() + " " + option.getValue() + ";\n")
        .sorted()
        .collect(Collectors.joining());
  }

  /** This template also recognizes the files of older versions, so add new options to the maps. */
  private String text(
      String fencingPolicy, boolean twoPrimaries, String netOptions, String diskOptions) {
    String fencing = "    fencing " + fencingPolicy + ";\n";
    return """
    %s Written by 'hactl volume'; 'replace-disk' overwrites your changes.
    resource %s {
      net {
        protocol C;
    %s    allow-two-primaries %s;
        after-sb-0pri disconnect;
        after-sb-1pri disconnect;
        after-sb-2pri disconnect;
        ping-int 3;
        ping-timeout 10;
        timeout 30;
        verify-alg crc32c;
    %s  }
      disk {
    %s    on-io-error detach;
    %s  }
    """
        .formatted(
            mark(volume),
            volume.name(),
            drbd9 ? fencing : "",
            twoPrimaries ? "yes" : "no",
            netOptions,
            drbd9 ? "" : fencing,
            diskOptions);
  }

  private String hosts() {
    return volume.isSingle() ? singleHosts(host(0)) : host(0) + host(1) + "}\n";
  }

  private String host(int index) {
    ManagedVolume.Backing replica = volume.replicas().get(index);
    return """
      on %s {
    %s    address %s:%d;
    %s  }
    """
        .formatted(
            replica.node(),
            volume.numbers().stream()
                .map(number -> disk(number, replica.node()))
                .collect(Collectors.joining())
                .indent(4),
            withFamily(replica.address()),
            volume.port(),
            drbd9 ? "    node-id " + index + ";\n" : "");
  }

  private static String withFamily(String address) {
    return address.contains(":") ? "ipv6 [" + address + "]" : "ipv4 " + address;
  }

  /** The address that a file gives to a node. */
  static Optional<String> addressIn(String text, NodeName node) {
    return addressOf(node).matcher(text).results().map(match -> match.group(2)).findFirst();
  }

  static String withAddress(String text, ManagedVolume.Backing replica) {
    return addressOf(replica.node())
        .matcher(text)
        .replaceFirst("$1" + withFamily(replica.address()));
  }

  private static Pattern addressOf(NodeName node) {
    return Pattern.compile(
        "(?ms)(^  on "
            + Pattern.quote(node.value())
            + " \\{(?>.*?\\baddress\\s+))ipv[46] \\[?([0-9a-f.:]+)]?(?=:\\d+;)");
  }

  static String exactSize(ManagedVolume disk) {
    return (disk.bytes() >> 10) + "k";
  }

  private String disk(int number, NodeName node) {
    ManagedVolume disk = volume.disk(number);
    String lines =
        "device "
            + disk.device()
            + ";\ndisk "
            + disk.on(node).orElseThrow().path()
            + ";\nmeta-disk internal;\n"
            + (disk.hasExactSize() ? "disk { size " + exactSize(disk) + "; }\n" : "");
    // Outside a volume section, drbdadm allows only one disk statement.
    return volume.extraDisks().isEmpty() && !disk.hasExactSize()
        ? lines
        : "volume " + number + " {\n" + lines.indent(2) + "}\n";
  }
}
