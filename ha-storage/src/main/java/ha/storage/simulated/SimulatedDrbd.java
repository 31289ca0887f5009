package ha.storage.simulated;

import ha.host.drbd.DrbdDriver;
import ha.model.secret.ReplicaSecret;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One node's view of DRBD. The caller sets the roles and the peer's state, unless {@link
 * SimulatedDrbdSetup} does. The protocol between two replicas is the subject of the model in {@code
 * ha-simulation}.
 */
public final class SimulatedDrbd implements SimulatedTool {
  /** The state that DRBD stores in a backing device. */
  static final class Metadata {
    boolean exists;
    boolean upToDate = true;

    /** Whether the replica has writes that its peer lacks. */
    boolean ahead;

    /** The size of the device; zero until it is first attached. */
    long bytes;
  }

  /** A resource that is up. It starts as a Secondary that is in sync with its peer. */
  public static final class Resource {
    public boolean primary;
    public boolean peerPrimary;
    public boolean connected = true;
    public long generation = 0x1111111111111111L;

    /** Whether it waits for its peer while it is not connected. */
    boolean listens;

    boolean allowsTwoPrimaries;

    /** Only a handshake compares it with the peer's. */
    Optional<ReplicaSecret> secret = Optional.empty();

    /** Whether a Primary without its peer needs the permission of the fence-peer handler. */
    boolean fencing;

    /** Whether it has this permission. */
    boolean peerOutdated;

    final SortedMap<Integer, Minor> minors = new TreeMap<>();

    private Resource() {}

    /** Adds the next volume, which uses the first {@code bytes} of {@code backing}. */
    public Minor attach(int number, SimulatedLvm.LogicalVolume backing, long bytes) {
      backing.metadata.bytes = bytes;
      Minor minor = add(minors.size(), number);
      minor.attach(backing);
      minor.peerData = backing.data.copy();
      return minor;
    }

    /** The state of the first disk. */
    public String disk() {
      return minors.values().stream().findFirst().map(Minor::disk).orElse("Diskless");
    }

    public Optional<String> peerDisk() {
      return minors.values().stream().findFirst().flatMap(minor -> minor.peerDisk);
    }

    boolean needsFencing() {
      return fencing && !connected && !peerOutdated;
    }

    boolean isSuspended() {
      return primary && needsFencing();
    }

    Minor add(int volume, int number) {
      return minors.computeIfAbsent(volume, _ -> new Minor(this, number));
    }
  }

  /** The device of one volume. */
  public static final class Minor implements SimulatedBlockDevice {
    /** Can be replaced with the data of a logical volume on another host. */
    public SparseBlocks peerData = new SparseBlocks(0);

    public long outOfSyncKib;

    /** True while the peer is the target of a resynchronization. */
    public boolean syncSource;

    final Resource resource;
    final int number;
    Optional<SimulatedLvm.LogicalVolume> backing = Optional.empty();

    /** Empty if the peer lacks this device. */
    Optional<String> peerDisk = Optional.of(UP_TO_DATE);

    private long writtenKib;

    private Minor(Resource resource, int number) {
      this.resource = resource;
      this.number = number;
    }

    void attach(SimulatedLvm.LogicalVolume volume) {
      volume.attached = true;
      backing = Optional.of(volume);
    }

    void detach() {
      backing.ifPresent(volume -> volume.attached = false);
      backing = Optional.empty();
    }

    String path() {
      return "/dev/drbd" + number;
    }

    String disk() {
      return backing
          .map(volume -> volume.metadata.upToDate ? UP_TO_DATE : "Inconsistent")
          .orElse("Diskless");
    }

    @Override
    public long bytes() {
      return backing.map(volume -> volume.metadata.bytes).orElse(0L);
    }

    @Override
    public byte[] read(long position, int length) {
      return backing.orElseThrow().data.read(position, length);
    }

    @Override
    public void write(long position, byte[] data) {
      long kib = Math.ceilDiv(data.length, 1024);
      backing.orElseThrow().data.write(position, data);
      writtenKib += kib;
      if (resource.connected) {
        peerData.write(position, data);
      } else {
        outOfSyncKib += kib;
        syncSource = true;
        backing.get().metadata.ahead = true;
      }
    }

    private void resync() {
      SparseBlocks data = backing.orElseThrow().data;
      if (syncSource || resource.primary) {
        peerData.resyncFrom(data);
      } else {
        data.resyncFrom(peerData);
      }
      syncSource = false;
      outOfSyncKib = 0;
    }
  }

  static final String UP_TO_DATE = "UpToDate";

  private final SimulatedFiles files;
  final SortedMap<String, Resource> resources = new TreeMap<>();
  private boolean drbd9;

  SimulatedDrbd(SimulatedFiles files) {
    this.files = files;
  }

  /** Loads a version of the kernel module, such as "8.4.11". */
  public void load(String version) {
    drbd9 = version.startsWith("9.");
    files.contents.put(
        "/proc/drbd", "version: " + version + (drbd9 ? "\n" : " (api:1/proto:86-101)\n"));
  }

  public Resource up(String name) {
    return resources.computeIfAbsent(name, _ -> new Resource());
  }

  Stream<Minor> minors() {
    return resources.values().stream().flatMap(resource -> resource.minors.values().stream());
  }

  Optional<Minor> at(String path) {
    return minors().filter(minor -> minor.path().equals(path)).findFirst();
  }

  SimulatedBlockDevice open(String path, boolean writable) throws IOException {
    Minor minor = at(path).orElseThrow(() -> new NoSuchFileException(path));
    if (!minor.resource.primary) {
      throw new IOException(path + (writable ? ": Read-only file system" : ": Wrong medium type"));
    }
    return minor;
  }

  @Override
  public String run(ToolCall call) throws ToolFailure {
    switch (call.program() + " " + call.verb()) {
      case "drbdsetup events2" -> {
        return events(call);
      }
      case "drbdadm dump" -> {
        StringBuilder dump = new StringBuilder();
        for (String name : call.operands().subList(1, call.operands().size())) {
          dump.append(configuration(name));
        }
        return dump.toString();
      }
      case "drbdadm get-gi" -> {
        return generations(call);
      }
      case "drbdadm disconnect" -> resource(call).connected = false;
      case "drbdadm connect" -> connect(resource(call));
      case "drbdadm invalidate" -> invalidate(call);
      default -> throw call.unknown();
    }
    return "";
  }

  private String generations(ToolCall call) {
    Resource resource = resource(call);
    int primary = resource.primary ? 1 : 0;
    int connected = resource.connected ? 1 : 0;
    String flags =
        drbd9
            ? "1:1:%d:0:0:0:0:%d:0:0:0:1".formatted(primary, connected)
            : "1:1:%d:%d:0:0:0".formatted(primary, connected);
    return "%016X:0000000000000000:0000000000000004:0000000000000000:%s\n"
        .formatted((resource.generation & ~1L) | primary, flags)
        .repeat(minors(call).size());
  }

  private void connect(Resource resource) {
    resource.connected = true;
    for (Minor minor : resource.minors.values()) {
      // DRBD 9 clears the marks of a verification without a copy.
      if (minor.syncSource || (!drbd9 && minor.outOfSyncKib > 0)) {
        minor.resync();
      }
      minor.outOfSyncKib = 0;
    }
  }

  private void invalidate(ToolCall call) {
    Resource resource = resource(call);
    if (!drbd9 || !call.has("--reset-bitmap=no") || resource.primary || !resource.connected) {
      throw call.unknown();
    }
    minors(call).stream().filter(minor -> minor.outOfSyncKib > 0).forEach(Minor::resync);
  }

  List<Minor> minors(ToolCall call) {
    String[] target = call.last().split("/", 2);
    SortedMap<Integer, Minor> all = resource(call).minors;
    return target.length == 1
        ? List.copyOf(all.values())
        : List.of(
            Optional.ofNullable(all.get(Integer.valueOf(target[1]))).orElseThrow(call::unknown));
  }

  Resource resource(ToolCall call) {
    return Optional.ofNullable(resources.get(call.last().split("/", 2)[0]))
        .orElseThrow(call::unknown);
  }

  String configuration(String name) throws ToolFailure {
    boolean all = name.equals(DrbdDriver.ALL);
    Pattern section =
        Pattern.compile("(?m)^resource \"?" + (all ? "\\S+" : Pattern.quote(name)) + "\"? ");
    List<String> found =
        files.below("/etc/drbd.d").values().stream().filter(section.asPredicate()).toList();
    if (found.isEmpty() && !all) {
      throw new ToolFailure(1, "'" + name + "' not defined in your config (for this host).");
    }
    return String.join("\n", found);
  }

  private String events(ToolCall call) {
    if (!call.has("--now")) {
      throw call.unknown();
    }
    List<String> lines = new ArrayList<>();
    resources.forEach((name, resource) -> {
      if (call.has(DrbdDriver.ALL) || call.has(name)) {
        lines.addAll(state("name:" + name, resource));
      }
    });
    lines.add("-");
    return lines.stream().map(line -> "exists " + line + "\n").collect(Collectors.joining());
  }

  private List<String> state(String name, Resource resource) {
    String peer = name + " peer-node-id:0" + (resource.connected || drbd9 ? " conn-name:peer" : "");
    List<String> lines = new ArrayList<>();
    lines.add(
        "resource %s role:%s suspended:%s%s write-ordering:flush%s"
            .formatted(
                name,
                role(resource.primary),
                resource.isSuspended() ? "fencing" : "no",
                since9(" force-io-failures:no"),
                since9(
                    " may_promote:%s promotion_score:10102"
                        .formatted(resource.primary || resource.peerPrimary ? "no" : "yes"))));
    lines.add(
        "connection %s connection:%s role:%s congested:no%s"
            .formatted(
                peer,
                resource.connected ? "Connected" : resource.listens ? "Connecting" : "StandAlone",
                resource.connected ? role(resource.peerPrimary) : "Unknown",
                since9(" ap-in-flight:0 rs-in-flight:0")));
    resource.minors.forEach((volume, minor) -> lines.add(device(name, volume, minor)));
    resource.minors.forEach((volume, minor) -> lines.add(peerDevice(peer, volume, minor)));
    return lines;
  }

  private String device(String name, int volume, Minor minor) {
    return "device %s volume:%d minor:%d%s disk:%s%s size:%d read:0 written:%d"
            .formatted(
                name,
                volume,
                minor.number,
                since9(
                    " backing_dev:"
                        + minor.backing.map(SimulatedLvm.LogicalVolume::path).orElse("none")),
                minor.disk(),
                since9(" client:no quorum:yes"),
                minor.bytes() / 1024,
                minor.writtenKib)
        + " al-writes:0 bm-writes:0 upper-pending:0 lower-pending:0 al-suspended:no blocked:no";
  }

  private String peerDevice(String peer, int volume, Minor minor) {
    String replication =
        minor
            .peerDisk
            .filter(_ -> minor.resource.connected)
            .map(disk ->
                minor.syncSource
                    ? "SyncSource peer-disk:Inconsistent"
                    : "Established peer-disk:" + disk)
            .orElse("Off peer-disk:" + (minor.resource.peerOutdated ? "Outdated" : "DUnknown"));
    return "peer-device %s volume:%d replication:%s%s resync-suspended:no"
            .formatted(peer, volume, replication, since9(" peer-client:no"))
        + " received:0 sent:0 out-of-sync:%d pending:0 unacked:0".formatted(minor.outOfSyncKib);
  }

  private String since9(String fields) {
    return drbd9 ? fields : "";
  }

  private static String role(boolean primary) {
    return primary ? "Primary" : "Secondary";
  }
}
