package ha.host.drbd;

import ha.host.ToolText;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kernel's settings of a resource, from {@code drbdsetup show}. */
public record DrbdOptions(String text) {
  private static final Pattern ADDRESS = Pattern.compile("(?m)^\\s*address\\s+(ipv[46] \\S+);");
  private static final Pattern NET = Pattern.compile("(?m)^\\s*net\\s*\\{");
  private static final Pattern TWO_PRIMARIES = Pattern.compile("allow-two-primaries\\s+yes");

  /** The two addresses that identify a connection in DRBD 8.4. */
  public record DrbdEndpoints(String local, String peer) {
    /** True if the endpoints have these numeric addresses, in any spelling. */
    public boolean connect(Set<String> addresses) {
      return Stream.of(local, peer)
          .map(end ->
              InetAddress.ofLiteral(end.substring(end.indexOf(':') + 1, end.lastIndexOf(':'))))
          .allMatch(addresses.stream().map(InetAddress::ofLiteral).toList()::contains);
    }
  }

  public boolean allowsTwoPrimaries() {
    return TWO_PRIMARIES.matcher(text).find();
  }

  public boolean hasNetOptions() {
    return NET.matcher(text).find();
  }

  /** The peer's address is shown first. */
  public Optional<DrbdEndpoints> endpoints() {
    return Optional.of(
            ToolText.found(ADDRESS, text).map(address -> address.replace(' ', ':')).toList())
        .filter(all -> all.size() == 2)
        .map(all -> new DrbdEndpoints(all.getLast(), all.getFirst()));
  }

  /** Without the options of the other disks. */
  public DrbdOptions ofDisk(int number) {
    return new DrbdOptions(
        text.replaceAll(
            "(?s)\\bvolume (?!" + number + " )\\d+ \\{.*?(?=\\bvolume \\d+ \\{|\\z)", ""));
  }

  /**
   * The options that have another value. Those that are not shown, as without a disk, are left out.
   */
  public Map<String, String> changesTo(Map<String, String> wanted) {
    Map<String, String> changes = new LinkedHashMap<>(wanted);
    changes
        .entrySet()
        .removeIf(option ->
            ToolText.found(Pattern.compile("(?m)^\\s*" + option.getKey() + "\\s+(\\S+);"), text)
                .allMatch(option.getValue()::equals));
    return changes;
  }
}
