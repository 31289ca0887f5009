package ha.model.yaml.check;

import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint.Colocation;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceName;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds devices that two resources could mount on two nodes at once, which corrupts the data, and
 * mount points that two resources share.
 */
final class MountChecks {
  private final Definitions definitions;
  private final ConstraintGraph graph;
  private final Findings findings;

  /** The resource names in {@code drbd.conf}. */
  private final List<String> volumes;

  private final Map<DeviceName, MountedFileSystem> mounted = new HashMap<>();
  private final Map<String, MountedFileSystem> directories = new HashMap<>();

  /** Pairs that are never on one node. */
  private final Set<Set<ResourceId>> apart = new HashSet<>();

  /** Resources that are banned from some nodes, possibly because they use a local disk. */
  private final Set<ResourceId> barred = new HashSet<>();

  private boolean anyMayBeBarred;

  MountChecks(Definitions definitions, ConstraintGraph graph, Findings findings) {
    this.definitions = definitions;
    this.graph = graph;
    this.findings = findings;
    this.volumes =
        definitions.primitives().stream().flatMap(p -> DrbdVolumes.name(p).stream()).toList();
    this.anyMayBeBarred =
        definitions.clusterOptionWithoutRule(OptionNames.Cluster.SYMMETRIC).equals("false");
  }

  void run() {
    definitions.constraints(Location.class).forEach(this::location);
    definitions.constraints(Colocation.class).forEach(this::colocation);
    definitions.primitives().forEach(this::primitive);
  }

  private void location(Location location) {
    boolean never =
        switch (location.preference()) {
          case Preference.OfNode of -> of.score().isMinusInfinite();
          case Preference.ByRule by ->
              by.rules().stream().anyMatch(rule -> rule.score().isMinusInfinite());
        };
    if (never && location.resources() instanceof Selector.Ids ids) {
      ids.ids().stream()
          .flatMap(name -> graph.meantBy(name).stream())
          .map(graph::whole)
          .forEach(barred::add);
    } else {
      anyMayBeBarred |= never;
    }
  }

  private void colocation(Colocation colocation) {
    if (colocation.score().isMinusInfinite() && colocation.ofNodes()) {
      for (ResourceId one : graph.meantBy(colocation.dependent().resource())) {
        for (ResourceId other : graph.meantBy(colocation.with().resource())) {
          apart.add(pair(one, other));
        }
      }
    }
  }

  private Set<ResourceId> pair(ResourceId one, ResourceId other) {
    return new HashSet<>(List.of(graph.whole(one), graph.whole(other)));
  }

  private void primitive(Primitive resource) {
    Optional<MountedFileSystem> found = MountedFileSystem.of(resource);
    if (found.isPresent()) {
      MountedFileSystem mount = found.get();
      boolean told = mount.disk().filter(disk -> mounted(mount, disk)).isPresent();
      boolean stopped =
          AttributeSet.withoutRule(resource.options(), OptionNames.Resource.TARGET_ROLE)
              .filter("stopped"::equals)
              .isPresent();
      if (!told && !stopped) {
        covered(mount);
      }
    }
  }

  private void covered(MountedFileSystem mount) {
    MountedFileSystem other =
        mount.directory().isEmpty() ? null : directories.putIfAbsent(mount.directory(), mount);
    if (other == null
        || parted(mount, other)
        || apart.contains(pair(mount.resource().id(), other.resource().id()))) {
      return;
    }
    findings.error(
        FindingCode.CONFIG_DUPLICATE_MOUNT,
        mount.resource().position(),
        "'"
            + mount.resource().id()
            + "' and '"
            + other.resource().id()
            + "' are both mounted on "
            + mount.directory()
            + ", so they cannot run on the same node",
        "a separate mount point for each resource",
        "set the key 'directory' to "
            + mount.directory()
            + "-"
            + mount.resource().id()
            + ", or keep the resources on different nodes with this constraint: - apart: ["
            + other.resource().id()
            + ", "
            + mount.resource().id()
            + "]");
  }

  /** Returns true if a duplicate mount was reported. */
  private boolean mounted(MountedFileSystem mount, DeviceName disk) {
    MountedFileSystem other = mounted.putIfAbsent(numbered(disk), mount);
    if (other == null || meant(mount, other) || (!disk.sameEverywhere() && parted(mount, other))) {
      return false;
    }
    findings.error(
        FindingCode.CONFIG_DUPLICATE_MOUNT,
        mount.resource().position(),
        "'"
            + mount.resource().id()
            + "' and '"
            + other.resource().id()
            + "' both mount "
            + mount.device()
            + "; mounting this device on two nodes at the same time destroys its data",
        "one resource for each device",
        "correct the device, or remove one of the resources; '"
            + other.resource().id()
            + "' is defined at "
            + other.resource().position());
    return true;
  }

  /** With a single DRBD resource, the volume numbers are taken as the device numbers. */
  private DeviceName numbered(DeviceName disk) {
    String prefix = volumes.size() == 1 ? "/dev/drbd/by-res/" + volumes.getFirst() + "/" : "";
    return !prefix.isEmpty() && disk.path().startsWith(prefix)
        ? new DeviceName("/dev/drbd" + disk.path().substring(prefix.length()))
        : disk;
  }

  private boolean meant(MountedFileSystem one, MountedFileSystem other) {
    return (one.ofCluster() && other.ofCluster())
        || (one.options().contains("ro") && other.options().contains("ro"))
        || (ofSubvolume(one)
            && ofSubvolume(other)
            && graph.together(one.resource().id(), other.resource().id()));
  }

  /** Several btrfs subvolumes can be mounted on one node, but not by the built-in agent. */
  private static boolean ofSubvolume(MountedFileSystem mount) {
    return !mount.resource().agent().standard().equals(AgentRef.BUILT_IN)
        && mount.options().stream().anyMatch(option -> option.startsWith("subvol"));
  }

  private boolean parted(MountedFileSystem one, MountedFileSystem other) {
    return anyMayBeBarred
        || (barred.contains(graph.whole(one.resource().id()))
            && barred.contains(graph.whole(other.resource().id())));
  }
}
