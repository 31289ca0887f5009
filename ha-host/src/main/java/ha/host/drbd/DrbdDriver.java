package ha.host.drbd;

import static ha.host.ToolText.concat;

import ha.host.ToolQuery;
import ha.host.ToolText;
import ha.host.drbd.DrbdOptions.DrbdEndpoints;
import ha.model.secret.ReplicaSecret;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands of DRBD's tools, apart from those in {@link DrbdAction}. */
public final class DrbdDriver {
  public static final String ADMIN = "drbdadm";
  public static final String META = "drbdmeta";

  /** Selects all resources. */
  public static final String ALL = "all";

  /** drbdadm's exit code for an invalid configuration. drbdsetup uses it for other errors. */
  private static final int INVALID_CONFIGURATION = 10;

  private static final String DRY_RUN = "--dry-run";
  private static final Pattern PRINTED_COMMAND =
      Pattern.compile("(?:\\S*/)?(drbdsetup|drbdmeta)(?:-84)? (.*)");
  private static final Pattern ESCAPED_WORD = Pattern.compile("((?:\\\\.|[^\\s\\\\])++)");
  private static final Pattern UUID = Pattern.compile("(\\p{XDigit}{16})");

  /** The states of an established connection. DRBD 8.4 has more of them than DRBD 9. */
  private static final Pattern CONNECTED =
      Pattern.compile("Connected|.*Sync.*|WFBitMap.|Verify.|Ahead|Behind");

  private DrbdDriver() {}

  /** Prints the state of all resources, and then each change; see {@link EventFilter}. */
  public static List<String> events() {
    return setup("events2", ALL);
  }

  /** The input for {@link Events2}. */
  public static ToolQuery<String> states() {
    return ToolQuery.text(setup("events2", "--now", ALL));
  }

  /** The input for {@link DrbdStatistics} and {@link Events2}. */
  public static ToolQuery<String> statistics(String resource) {
    return ToolQuery.text(setup("events2", "--now", "--statistics", resource));
  }

  /** The {@link #statistics} of each resource. */
  public static ToolQuery<Map<String, String>> allStatistics() {
    return statistics(ALL).map(Events2::byResource);
  }

  public static ToolQuery<Set<String>> runningResources() {
    return states().map(output -> Events2.byResource(output).keySet());
  }

  /** Without {@code --verbose}, drbdadm leaves out the section "common". */
  public static ToolQuery<DrbdDump> dump(String resource) {
    return new ToolQuery<>(admin("dump", resource, "--verbose"), DrbdDump::new);
  }

  /**
   * Some versions fail if there is no resource; see {@link #reportsNoResources}. Without {@code
   * --dry-run}, the command fails if the host lacks the address of any resource.
   */
  public static ToolQuery<DrbdDump> dumpAll() {
    return new ToolQuery<>(admin("dump", ALL, DRY_RUN), DrbdDump::new);
  }

  /** Fails unless drbdadm accepts all its files, and finds these resources for this host. */
  public static List<String> checkConfiguration(Collection<String> resources) {
    return concat(admin("dump"), List.copyOf(resources));
  }

  /** The commands that an action would run. Unlike the action, they need no local address. */
  public static ToolQuery<List<List<String>>> commandsOf(DrbdAction action, String resource) {
    return ToolQuery.lines(concat(action.on(resource), DRY_RUN))
        .map(lines -> lines.stream().map(DrbdDriver::printedCommand).toList());
  }

  /** drbdsetup-84 is not in the search path, but drbdsetup passes its arguments on. */
  private static List<String> printedCommand(String line) {
    Matcher command = PRINTED_COMMAND.matcher(line);
    if (!command.matches()) {
      throw new IllegalArgumentException("expected a command of drbdsetup or drbdmeta");
    }
    return concat(
        List.of(command.group(1)),
        ToolText.found(ESCAPED_WORD, command.group(2))
            .map(word -> word.replaceAll("\\\\(.)", "$1"))
            .toList());
  }

  public static ToolQuery<DrbdOptions> options(String resource) {
    return new ToolQuery<>(setup("show", resource), DrbdOptions::new);
  }

  public static ToolQuery<DrbdOptions> optionsWithDefaults(String resource) {
    return new ToolQuery<>(setup("show", resource, "--show-defaults"), DrbdOptions::new);
  }

  public static ToolQuery<List<DrbdGeneration>> generations(String target) {
    return new ToolQuery<>(admin("get-gi", target), DrbdGeneration::parse);
  }

  /** All generation UUIDs, including the historical ones. */
  public static ToolQuery<List<String>> generationUuids(String target) {
    return new ToolQuery<>(
        generations(target).words(), output -> ToolText.found(UUID, output).toList());
  }

  public static ToolQuery<Optional<String>> backingDevice(String target) {
    return new ToolQuery<>(
        admin("sh-ll-dev", target),
        output -> output.lines().filter(line -> line.startsWith("/dev/")).findFirst());
  }

  /** The target is a resource, or {@code RESOURCE:PEER} for one connection of DRBD 9. */
  public static ToolQuery<List<String>> connectionStates(String target) {
    return ToolQuery.lines(admin("cstate", target));
  }

  public static boolean isEstablished(String connectionState) {
    return CONNECTED.matcher(connectionState).matches();
  }

  /** True if the resource is Secondary, and no Primary is reported. */
  public static ToolQuery<Boolean> hasNoPrimary(String resource) {
    return new ToolQuery<>(
        admin("role", resource),
        roles -> roles.startsWith("Secondary") && !roles.contains("Primary"));
  }

  public static boolean reportsNoResources(String errors) {
    return errors.contains("no resources defined");
  }

  public static boolean reportsUnknownResource(String errors) {
    return errors.contains("not defined in your config");
  }

  /** True if the resource or the whole configuration file is missing. */
  public static boolean reportsNoConfiguration(String errors) {
    return reportsUnknownResource(errors) || errors.contains("Can not open");
  }

  /** True if drbdadm has run no command, because of its files or the host's name or address. */
  public static boolean reportsUnusableConfiguration(int exitCode, String errors) {
    return reportsNoConfiguration(errors)
        || reportsNoResources(errors)
        || (exitCode == INVALID_CONFIGURATION && !errors.contains("terminated with exit code"));
  }

  public static boolean reportsMissingAddress(String errors) {
    return errors.contains("not found on this host");
  }

  /** A syntax error quotes the unexpected word, which can be part of a shared secret. */
  public static String withoutQuotedInput(String errors) {
    return errors.replaceAll(",?\\s*but got .*", "");
  }

  /** Changes only this option of a running resource. */
  public static List<String> setFencing(String resource, boolean drbd9) {
    return admin(drbd9 ? "net-options" : "disk-options", "--fencing=" + DrbdConf.POLICY, resource);
  }

  /** Sets the size, and resynchronizes nothing. */
  public static List<String> resizeTo(String target, boolean withoutPeer, long kib) {
    return resize(target, withoutPeer, List.of("--size=" + kib + "K"));
  }

  /**
   * Uses all of the backing device. New space that is {@code equal} on both nodes is not
   * resynchronized.
   */
  public static List<String> grow(String target, boolean withoutPeer, boolean equal) {
    return resize(target, withoutPeer, equal ? List.of("--assume-clean") : List.of());
  }

  /** drbdadm accepts the options of this command only after "--". */
  private static List<String> resize(String target, boolean withoutPeer, List<String> options) {
    return concat(
        concat(withoutPeer ? admin("--", "--assume-peer-has-space") : admin("--"), options),
        "resize",
        target);
  }

  /** Unlike "adjust", this command takes no option from the file, and changes nothing else. */
  public static List<String> setSecret(String resource, ReplicaSecret secret) {
    return admin(
        "net-options",
        "--cram-hmac-alg=" + ReplicaSecret.ALGORITHM,
        "--shared-secret=" + secret.value(),
        resource);
  }

  // ---- commands that need no configuration file

  public static List<String> down(String resource) {
    return setup("down", resource);
  }

  /** DRBD 9 takes a resource, and DRBD 8.4 a minor. */
  public static List<String> demote(String resourceOrMinor) {
    return setup("secondary", resourceOrMinor);
  }

  public static List<String> resumeIo(int minor) {
    return setup("resume-io", "" + minor);
  }

  public static List<String> disconnect(DrbdEndpoints link) {
    return setup("disconnect", link.local(), link.peer());
  }

  public static List<String> addMinor(String resource, int minor, int volume) {
    return setup("new-minor", resource, "" + minor, "" + volume);
  }

  public static List<String> deleteMinor(String minor) {
    return setup("del-minor", minor);
  }

  public static List<String> attach(String minor, String device, Map<String, String> options) {
    return with(setup("attach", minor, device, device, "internal"), options);
  }

  public static List<String> detach(String minor) {
    return setup("detach", minor);
  }

  /** Does not wait for pending requests. */
  public static List<String> forceDetach(int minor) {
    return setup("detach", "" + minor, "--force");
  }

  public static List<String> setNetOptions(DrbdEndpoints link, Map<String, String> options) {
    return with(setup("net-options", link.local(), link.peer()), options);
  }

  public static List<String> setResourceOptions(String resource, Map<String, String> options) {
    return with(setup("resource-options", resource), options);
  }

  public static List<String> setDiskOptions(int minor, Map<String, String> options) {
    return with(setup("disk-options", "" + minor), options);
  }

  /** For DRBD 8.4. */
  public static List<String> verify(int minor, Map<String, String> options) {
    return with(setup("verify", "" + minor), options);
  }

  /** For DRBD 9, against the peer with the node ID 1. */
  public static List<String> verify(String resource, int volume, Map<String, String> options) {
    return with(setup("verify", resource, "1", "" + volume), options);
  }

  public static List<String> createMetadata(
      String minor, String device, boolean drbd9, boolean withoutPeer) {
    List<String> command =
        List.of(META, "--force", minor, drbd9 ? "v09" : "v08", device, "internal", "create-md");
    if (drbd9) {
      return concat(command, "1");
    }
    // Otherwise DRBD splits all requests into 4 KiB until it has met a peer.
    return withoutPeer ? concat(command, "--peer-max-bio-size=1048576") : command;
  }

  public static List<String> applyActivityLog(String minor, String device, boolean drbd9) {
    return List.of(META, minor, drbd9 ? "v09" : "v08", device, "internal", "apply-al");
  }

  private static List<String> with(List<String> command, Map<String, String> options) {
    return concat(
        command,
        options.entrySet().stream()
            .map(option -> "--" + option.getKey() + "=" + option.getValue())
            .toList());
  }

  static List<String> admin(String... arguments) {
    return concat(List.of(ADMIN), arguments);
  }

  private static List<String> setup(String... arguments) {
    return concat(List.of("drbdsetup"), arguments);
  }
}
