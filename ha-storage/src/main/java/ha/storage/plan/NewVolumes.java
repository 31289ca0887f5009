package ha.storage.plan;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.HostInventory;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobContext;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.Sizes;
import ha.model.ledger.Rehearsals;
import ha.model.message.Fix;
import ha.model.ownership.VolumeOwnership;
import ha.model.vm.FirmwareVolume;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Allocates the space, the DRBD minor and the port of the new volumes of one job. */
public final class NewVolumes {
  private static final long MIB = 1 << 20;
  private static final long MAX_BYTES = 1L << 50;

  /** Lower numbers are left to manually created volumes, to {@code hactl join} and the console. */
  private static final int FIRST_MINOR = 100;

  private static final int FIRST_PORT = 7900;

  private static final Pattern NAME =
      Pattern.compile("(?!all$|minor-|snapshot|pvmove)[a-z][a-z0-9-]{0,39}");
  private static final Pattern DIRECTORY = Pattern.compile("(/(?!\\.\\.?(/|$))[\\w.+@-]+)+");

  private final JobContext context;
  private final Preflight preflight;
  private final Optional<Integer> link;
  private final Map<NodeName, SpaceAllocator> spaces = new TreeMap<>();
  private final Set<Integer> minors = new TreeSet<>();
  private final Map<Integer, String> portUsers = new TreeMap<>();

  public NewVolumes(Preflight preflight, StorageTarget target) throws Refusal {
    this.context = preflight.context();
    this.preflight = preflight;
    if (target.fileSystem().isPresent()) {
      throw Refusal.invalid(
          "only the disks of a VM in the section 'vms' can be files", "omit --file-system");
    }
    this.link = target.link();
    for (NodeName node : preflight.pair(target)) {
      HostInventory host = preflight.storageHost(node, Optional.empty());
      use(host, SpaceAllocator.of(host, target, context.record().volumes()));
    }
    reserveKnown();
  }

  /** Uses the volume groups of an existing volume. */
  public NewVolumes(Preflight preflight, ManagedVolume existing) throws Refusal {
    this.context = preflight.context();
    this.preflight = preflight;
    this.link = Optional.empty();
    for (ManagedVolume.Backing replica : existing.replicas()) {
      HostInventory host = preflight.host(replica.node());
      use(host, SpaceAllocator.existing(host, replica.volumeGroup()));
    }
    reserveKnown();
  }

  private void use(HostInventory host, SpaceAllocator space) {
    spaces.put(host.node(), space);
    minors.addAll(host.minors());
    host.ports().forEach(port -> portUsers.putIfAbsent(port, "on " + host.node()));
  }

  /** The volume of a rehearsal is recorded only in its job. */
  private void reserveKnown() {
    context.record().volumes().forEach(this::reserve);
    Rehearsals.active(context.record())
        .ifPresent(job -> job.plan().volumes().forEach(this::reserve));
  }

  private void reserve(ManagedVolume volume) {
    volume.disks().forEach(disk -> minors.add(disk.minor()));
    portUsers.put(volume.port(), "by the volume " + volume.name());
  }

  public static void requireSize(long bytes, Optional<VolumeFileSystem> fileSystem) throws Refusal {
    long minimum =
        MIB
            * fileSystem
                .map(fs ->
                    switch (fs.type()) {
                      case EXT4 -> 16;
                      case OCFS2 -> 64;
                      case XFS -> 300;
                    })
                .orElse(4);
    if (bytes < minimum || bytes > MAX_BYTES) {
      throw Refusal.invalid(
          "the size"
              + fileSystem
                  .map(fs -> " of a volume with " + fs.type().name().toLowerCase(Locale.ROOT))
                  .orElse("")
              + " must be between "
              + Sizes.rounded(minimum)
              + " and "
              + Sizes.rounded(MAX_BYTES)
              + ", but is "
              + Sizes.rounded(bytes),
          "choose a size in this range, such as 50G");
    }
  }

  ManagedVolume allocate(
      ResourceId name,
      long bytes,
      Optional<VolumeFileSystem> fileSystem,
      Optional<Integer> wantedPort)
      throws Refusal {
    requireName(context, name);
    requireNoOldReplica(name);
    requireSize(bytes, fileSystem);
    return newVolume(name, bytes, fileSystem, wantedPort);
  }

  /** The temporary volume that becomes a disk of {@code owner}. */
  ManagedVolume allocateDisk(ManagedVolume owner, int number, long bytes) throws Refusal {
    return onLinkOf(
        owner,
        newVolume(
            diskName(context, owner, number, bytes), bytes, Optional.empty(), Optional.empty()));
  }

  /** Checks a further disk, and returns the name of its temporary volume. */
  static ResourceId diskName(JobContext context, ManagedVolume owner, int number, long bytes)
      throws Refusal {
    ResourceId name = owner.diskName(number);
    if (context.record().volume(name).isPresent()) {
      throw Preflight.notReady(
          "an earlier job has left the incomplete volume '" + name + "'",
          Fix.hactl("volume", "remove", name));
    }
    if (bytes != FirmwareVolume.NVRAM_BYTES) {
      requireSize(bytes, Optional.empty());
    }
    return name;
  }

  private static ManagedVolume onLinkOf(ManagedVolume owner, ManagedVolume fresh) {
    ManagedVolume disk = fresh;
    for (ManagedVolume.Backing replica : owner.replicas()) {
      disk = disk.with(disk.on(replica.node()).orElseThrow().withAddress(replica.address()));
    }
    return disk;
  }

  /**
   * The volume of a rehearsal, on the link of {@code model}. Its ID is fixed, so that each run
   * deletes any leftovers.
   */
  public ManagedVolume allocateForRehearsal(ManagedVolume model, long bytes) throws Refusal {
    ManagedVolume fresh =
        onLinkOf(model, allocate(Rehearsals.VOLUME, bytes, Optional.empty(), Optional.empty()));
    String id =
        Sha256.hex(context.definitions().cluster().name() + " " + fresh.name()).substring(0, 16);
    return new ManagedVolume(
        fresh.name(),
        id,
        bytes,
        fresh.backingBytes(),
        fresh.minor(),
        fresh.port(),
        fresh.replicas(),
        Optional.empty(),
        false,
        VerifyState.NONE,
        Optional.empty());
  }

  /** Takes the space that a disk still needs to reach this size. */
  ManagedVolume grow(ManagedVolume disk, long bytes) throws Refusal {
    long backingBytes = Math.max(disk.backingBytes(), backingBytes(bytes));
    for (ManagedVolume.Backing replica : disk.replicas()) {
      SpaceAllocator space = Objects.requireNonNull(spaces.get(replica.node()));
      long current = space.sizeOf(replica.logicalVolume()).orElse(disk.backingBytes());
      long reserved = space.sizeOf(replica.newSpace().logicalVolume()).orElse(0L);
      space.take(Math.max(0, backingBytes - current - reserved));
    }
    return disk.withSize(bytes, backingBytes);
  }

  long backingBytes(long usable) {
    return SpaceAllocator.backingBytes(
        usable,
        spaces.values().stream().mapToLong(SpaceAllocator::extentBytes).max().orElseThrow());
  }

  private ManagedVolume newVolume(
      ResourceId name,
      long bytes,
      Optional<VolumeFileSystem> fileSystem,
      Optional<Integer> wantedPort)
      throws Refusal {
    if (spaces.size() < 2
        && fileSystem.filter(fs -> fs.type() == VolumeFileSystem.Type.OCFS2).isPresent()) {
      throw Preflight.needsTwoServers("a cluster file system");
    }
    long backingBytes = backingBytes(bytes);
    List<ManagedVolume.Backing> replicas = new ArrayList<>();
    for (Map.Entry<NodeName, SpaceAllocator> space : spaces.entrySet()) {
      HostInventory host = preflight.storageHost(space.getKey(), fileSystem);
      if (host.drbdResources().contains(name.value())) {
        throw exists(host.node() + " already has a DRBD resource named '" + name + "'");
      }
      if (fileSystem.isPresent()) {
        requireMountPoint(fileSystem.get().directory(), host);
      }
      replicas.add(space.getValue().allocate(name, backingBytes, address(host, link)));
    }
    Set<String> former = VolumeOwnership.formerDevices(context.record());
    int minor =
        IntStream.iterate(FIRST_MINOR, n -> n + 1)
            .filter(n -> !minors.contains(n) && !former.contains("/dev/drbd" + n))
            .findFirst()
            .orElseThrow();
    ManagedVolume volume =
        new ManagedVolume(
            name,
            newId(context, name),
            bytes,
            backingBytes,
            minor,
            port(wantedPort),
            replicas,
            fileSystem,
            false,
            VerifyState.NONE,
            Optional.empty());
    reserve(volume);
    return volume;
  }

  public static String newId(JobContext context, ResourceId name) {
    return Sha256.hex(
            context.definitions().cluster().name()
                + " "
                + name
                + " "
                + context.at()
                + " "
                + context.record().position())
        .substring(0, 16);
  }

  static void requireName(JobContext context, ResourceId name) throws Refusal {
    if (!NAME.matcher(name.value()).matches()) {
      throw Refusal.invalid(
          "'" + name + "' is not a valid volume name, or is reserved by LVM or DRBD",
          "use at most 40 lowercase letters, digits and hyphens, starting with a letter");
    }
    if (DrbdKeywords.contains(name.value())) {
      throw Refusal.invalid(
          "'" + name + "' is a keyword of DRBD, so it cannot be the name of a volume",
          "choose another name");
    }
    if (context.record().volume(name).isPresent()) {
      throw exists("the volume '" + name + "' already exists");
    }
  }

  private void requireNoOldReplica(ResourceId name) throws Refusal {
    for (NodeName node : spaces.keySet()) {
      List<ManagedVolume> old = new KnownVolumes(preflight).oldReplicas(name, node);
      if (!old.isEmpty()) {
        throw Preflight.notReady(
            node + " still has an old replica named '" + name + "'",
            Fix.hactl("volume", "remove", old.getFirst().name()));
      }
    }
  }

  private static Refusal exists(String message) {
    return new Refusal(
        VolumeError.VOLUME_EXISTS,
        message,
        Fix.advice("choose another name"),
        Fix.hactl("volume", "list"));
  }

  private static void requireMountPoint(String directory, HostInventory host) throws Refusal {
    if (!DIRECTORY.matcher(directory).matches()) {
      throw Refusal.invalid(
          "'" + directory + "' is not a plain absolute path",
          "use a path such as --mount /srv/data");
    }
    if (host.mountPointInUse()) {
      throw new Refusal(
          VolumeError.VOLUME_HOST_UNSUITABLE,
          directory
              + " on "
              + host.node()
              + " is not an empty directory, and the volume would hide its content",
          Fix.advice("choose another directory, or move the content away"));
    }
  }

  private int port(Optional<Integer> wanted) throws Refusal {
    if (wanted.isEmpty()) {
      return IntStream.iterate(FIRST_PORT, n -> n + 1)
          .filter(n -> !portUsers.containsKey(n))
          .findFirst()
          .orElseThrow();
    }
    int port = wanted.get();
    if (port < 1 || port > 65_535) {
      throw Refusal.invalid(port + " is not a TCP port", "use a number from 1 to 65535");
    }
    if (portUsers.containsKey(port)) {
      throw new Refusal(
          VolumeError.VOLUME_PORT_IN_USE,
          "port " + port + " is already used " + portUsers.get(port),
          Fix.advice("omit --port to get a free port"));
    }
    return port;
  }

  public static String address(HostInventory host, Optional<Integer> wanted) throws Refusal {
    int links = host.addresses().size();
    int link = wanted.orElse(links - 1);
    if (link < 0 || link >= links) {
      throw Refusal.invalid(
          host.node() + " has no link " + link, "links are numbered from 0 to " + (links - 1));
    }
    return host.addresses().get(link);
  }
}
