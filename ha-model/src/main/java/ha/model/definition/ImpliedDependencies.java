package ha.model.definition;

import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Infers dependencies from resource parameters: a DRBD or LVM device, a path under another
 * resource's mount point, or the lock manager of a cluster file system.
 */
public final class ImpliedDependencies {

  /**
   * An absolute path among other text: a command's argument, {@code target=/srv/web.img} or {@code
   * phy:/dev/drbd1} of an xl configuration; not that of {@code http://host/path} or {@code
   * host:/path}.
   */
  private static final Pattern PATH =
      Pattern.compile(
          "(?<=^|[\\s\"'=,;|(\\[]|\\b(?:phy|file|aio|raw|qcow2?|vhd):)/(?!/)[^\\s\"',;|)\\]]+");

  /** DRBD device names that do not identify their DRBD resource. */
  private static final Pattern VOLUME = Pattern.compile("/dev/(drbd[0-9_][^/]*|drbd/by-disk/.*)");

  private static final SequencedSet<ResourceId> NOBODY =
      Collections.unmodifiableSequencedSet(new LinkedHashSet<>());

  private final Map<String, SequencedSet<ResourceId>> places = new HashMap<>();
  private final SequencedSet<ResourceId> volumes = new LinkedHashSet<>();
  private final Map<String, SequencedSet<ResourceId>> lockManagers = new HashMap<>();
  private final List<ImpliedDependency> found = new ArrayList<>();

  /** The dependencies found so far, so that several paths yield only one entry. */
  private final Set<List<ResourceId>> told = new HashSet<>();

  private ImpliedDependencies() {}

  /** The distinct dependencies, in the order of the dependent resources. */
  public static List<ImpliedDependency> of(Definitions definitions) {
    ImpliedDependencies foundations = new ImpliedDependencies();
    definitions.primitives().forEach(foundations::provided);
    definitions.resources().values().forEach(foundations::look);
    return foundations.found;
  }

  private void provided(Primitive resource) {

    if (DrbdVolumes.isOne(resource)) {
      volumes.add(resource.id());
      DrbdVolumes.name(resource).ifPresent(name -> place("/dev/drbd/by-res/" + name, resource));
    }
    MountedFileSystem.of(resource).ifPresent(mounted -> place(mounted.directory(), resource));
    if (resource.agent().has(AgentTrait.LVM)) {
      Map<String, String> given = AttributeSet.withoutRule(resource.parameters());
      String volume = Optional.ofNullable(given.get("lvname")).map(v -> "/" + v).orElse("");
      place("/dev/" + given.getOrDefault("vgname", "") + volume, resource);
    }
    AgentTrait.LOCK_MANAGER
        .argument(resource.agent().toString())
        .ifPresent(type ->
            lockManagers.computeIfAbsent(type, _ -> new LinkedHashSet<>()).add(resource.id()));
  }

  private void place(String path, Primitive resource) {
    places.computeIfAbsent(path, p -> new LinkedHashSet<>()).add(resource.id());
  }

  private void look(ResourceDefinition resource) {
    if (resource instanceof Bundle bundle) {
      bundle.storage().forEach(mount -> path(bundle, "mount of ", mount.source(), mount.source()));
    }
    resource.primitives().forEach(this::primitive);
  }

  private void primitive(Primitive resource) {
    Optional<MountedFileSystem> mounted = MountedFileSystem.of(resource);
    if (mounted.isPresent()) {
      mounted(mounted.get());
    } else if (!resource.agent().has(AgentTrait.OBSERVER)) {
      AttributeSet.withoutRule(resource.parameters())
          .forEach((name, value) -> {
            Matcher paths = PATH.matcher(value);
            while (value.indexOf('/') >= 0 && paths.find()) {
              path(resource, name + " ", paths.group(), paths.group());
            }
          });
    }
  }

  private void mounted(MountedFileSystem mounted) {
    Primitive resource = mounted.resource();
    DeviceName.of(mounted.device())
        .ifPresent(device -> path(resource, "device ", mounted.device(), device.path()));
    String directory = mounted.directory();
    path(resource, "directory ", directory, parent(directory));
    add(resource, "type " + mounted.type(), lockManagers.getOrDefault(mounted.type(), NOBODY));
  }

  private void path(ResourceDefinition of, String parameter, String written, String path) {
    String plain = DeviceName.of(path).map(DeviceName::path).orElse("");
    add(of, parameter + written, providers(of, plain));
  }

  private void add(ResourceDefinition of, String through, SequencedSet<ResourceId> providers) {
    if (!providers.isEmpty() && told.add(List.of(of.id(), providers.getFirst()))) {
      boolean promoted = volumes.contains(providers.getFirst());
      found.add(new ImpliedDependency(of, through, providers, promoted));
    }
  }

  /** The providers of the path or of its nearest provided ancestor. */
  private SequencedSet<ResourceId> providers(ResourceDefinition of, String path) {
    if (VOLUME.matcher(path).matches()) {
      return volumes;
    }
    for (String place = path; !place.isEmpty(); place = parent(place)) {
      SequencedSet<ResourceId> here = places.getOrDefault(place, NOBODY);
      if (!here.isEmpty() && !here.contains(of.id())) {
        return here;
      }
    }
    return NOBODY;
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }
}
