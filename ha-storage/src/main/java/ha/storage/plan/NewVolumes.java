package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.Sizes;
import ha.model.message.Fix;
import ha.model.ownership.VolumeOwnership;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import ha.storage.job.JobContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Allocates the space, the DRBD minor and the port of the new volumes of one job. */
final class NewVolumes {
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
  private final StorageTarget target;
  private final Map<NodeName, SpaceAllocator> spaces = new TreeMap<>();
  private final Set<Integer> minors = new TreeSet<>();
  private final Map<Integer, String> portUsers = new TreeMap<>();

  NewVolumes(JobContext context, Preflight preflight, StorageTarget target) throws Refusal {
    this.context = context;
    this.preflight = preflight;
    this.target = target;
    for (NodeName node : preflight.pair(target)) {
      HostInventory host = preflight.storageHost(node, Optional.empty());
      spaces.put(node, SpaceAllocator.of(host, target, context.record().volumes()));
      minors.addAll(host.minors());
      host.ports().forEach(port -> portUsers.putIfAbsent(port, "on " + node));
    }
    context.record().volumes().forEach(this::reserve);
  }

  private void reserve(ManagedVolume volume) {
    minors.add(volume.minor());
    portUsers.put(volume.port(), "by the volume " + volume.name());
  }

  static void requireSize(long bytes, Optional<VolumeFileSystem> fileSystem) throws Refusal {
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
      throw Preflight.invalid(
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
          "choose a size in this range, such as --size 50G");
    }
  }

  ManagedVolume allocate(
      ResourceId name,
      long bytes,
      Optional<VolumeFileSystem> fileSystem,
      Optional<Integer> wantedPort)
      throws Refusal {
    requireName(name);
    requireSize(bytes, fileSystem);
    long extent =
        spaces.values().stream().mapToLong(SpaceAllocator::extentBytes).max().orElseThrow();
    long backingBytes = SpaceAllocator.backingBytes(bytes, extent);
    List<ManagedVolume.Backing> replicas = new ArrayList<>();
    for (Map.Entry<NodeName, SpaceAllocator> space : spaces.entrySet()) {
      HostInventory host = preflight.storageHost(space.getKey(), fileSystem);
      if (host.drbdResources().contains(name.value())) {
        throw exists(host.node() + " already has a DRBD resource named '" + name + "'");
      }
      if (fileSystem.isPresent()) {
        requireMountPoint(fileSystem.get().directory(), host);
      }
      replicas.add(space.getValue().allocate(name, backingBytes, address(host, target)));
    }
    Set<String> former = VolumeOwnership.formerDevices(context.record());
    int minor =
        IntStream.iterate(FIRST_MINOR, n -> n + 1)
            .filter(n -> !minors.contains(n) && !former.contains("/dev/drbd" + n))
            .findFirst()
            .orElseThrow();
    String id =
        Sha256.hex(
            context.definitions().cluster().name()
                + " "
                + name
                + " "
                + context.at()
                + " "
                + context.record().position());
    ManagedVolume volume =
        new ManagedVolume(
            name,
            id.substring(0, 16),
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

  private void requireName(ResourceId name) throws Refusal {
    if (!NAME.matcher(name.value()).matches()) {
      throw Preflight.invalid(
          "'" + name + "' is not a valid volume name, or is reserved by LVM or DRBD",
          "use at most 40 lowercase letters, digits and hyphens, starting with a letter");
    }
    if (context.record().volume(name).isPresent()) {
      throw exists("the volume '" + name + "' already exists");
    }
  }

  private static Refusal exists(String message) {
    return new Refusal(
        Kind.CONFLICT,
        VolumeError.VOLUME_EXISTS,
        message,
        Fix.advice("choose another name"),
        Fix.hactl("volume", "list"));
  }

  private static void requireMountPoint(String directory, HostInventory host) throws Refusal {
    if (!DIRECTORY.matcher(directory).matches()) {
      throw Preflight.invalid(
          "'" + directory + "' is not a plain absolute path",
          "use a path such as --mount /srv/data");
    }
    if (host.mountPointInUse()) {
      throw new Refusal(
          Kind.REFUSED,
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
      throw Preflight.invalid(port + " is not a TCP port", "use a number from 1 to 65535");
    }
    if (portUsers.containsKey(port)) {
      throw new Refusal(
          Kind.REFUSED,
          VolumeError.VOLUME_PORT_IN_USE,
          "port " + port + " is already used " + portUsers.get(port),
          Fix.advice("omit --port to get a free port"));
    }
    return port;
  }

  private static String address(HostInventory host, StorageTarget target) throws Refusal {
    int links = host.addresses().size();
    int link = target.link().orElse(links - 1);
    if (link < 0 || link >= links) {
      throw Preflight.invalid(
          host.node() + " has no link " + link, "links are numbered from 0 to " + (links - 1));
    }
    return host.addresses().get(link);
  }
}
