package ha.model.yaml.read;

import ha.model.definition.OptionNames;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSpec;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds the resources of each typed VM to the section {@code resources}. The copied values keep
 * their positions, so the resource reader reports errors at the VM.
 */
public final class VmExpansion {
  private static final String RESOURCES = "resources";
  private static final String OPERATIONS = "operations";
  private static final String TIMEOUT = OptionNames.Operation.TIMEOUT;

  /** The agents' default is too short for a VM with several devices on a busy host. */
  private static final String START_TIMEOUT = "3min";

  /** Windows installs updates during its shutdown. */
  private static final String WINDOWS_STOP_TIMEOUT = "20min";

  static final int MAX_VOLUME_NAME = 40;

  private final Yaml.Entry vm;

  private VmExpansion(Yaml.Entry vm) {
    this.vm = vm;
  }

  public static Yaml expanded(Yaml root) {
    List<Yaml.Entry> vms = root.entries(VmSpec.SECTION);
    boolean invalid =
        root.get(RESOURCES)
            .filter(all -> !all.isNull() && !(all instanceof Yaml.Mapping))
            .isPresent();
    if (vms.isEmpty() || invalid) {
      return root;
    }
    List<Yaml.Entry> resources = new ArrayList<>(root.entries(RESOURCES));
    for (Yaml.Entry vm : vms) {
      if (VmReader.isName(vm.key())) {
        VmExpansion expansion = new VmExpansion(vm);
        if (generatesVolume(vm.value())) {
          resources.add(expansion.volume());
        }
        resources.add(expansion.guest(root));
      }
    }
    List<Yaml.Entry> sections = new ArrayList<>(root.entries());
    sections.removeIf(section -> section.key().equals(RESOURCES));
    sections.add(
        new Yaml.Entry(RESOURCES, root.position(), new Yaml.Mapping(resources, root.position())));
    return new Yaml.Mapping(sections, root.position());
  }

  /**
   * True if the expansion sets the start timeout of this VM. It never overrides a configured
   * timeout, and does not look into lists of operations or of defaults.
   */
  public static boolean setsStartTimeout(Yaml root, Yaml vm) {
    return lacksTimeout(root, vm, "start");
  }

  private static boolean lacksTimeout(Yaml root, Yaml vm, String operation) {
    Optional<Yaml> defaults = root.get("defaults").flatMap(all -> all.get(OPERATIONS));
    Stream<Optional<Yaml>> own =
        withTemplates(root, vm).stream()
            .map(entry -> entry.get(OPERATIONS))
            .flatMap(all -> Stream.of(all, all.flatMap(each -> each.get(operation))));
    return Stream.concat(Stream.of(defaults), own)
        .flatMap(Optional::stream)
        .allMatch(options -> options instanceof Yaml.Mapping && !options.has(TIMEOUT));
  }

  /** False if the volume has its own entry, or has files and needs no resource. */
  public static boolean generatesVolume(Yaml vm) {
    return !vm.has("volume") && !vm.has(VmSpec.FILE_SYSTEM);
  }

  /** The VM's entry and its chain of templates. The reader reports a cycle. */
  public static List<Yaml> withTemplates(Yaml root, Yaml vm) {
    List<Yaml> chain = new ArrayList<>();
    for (Optional<Yaml> next = Optional.of(vm); next.isPresent() && !chain.contains(next.get()); ) {
      chain.add(next.get());
      next =
          next.get()
              .text("template")
              .flatMap(name -> root.get("templates").flatMap(all -> all.get(name)));
    }
    return chain;
  }

  /** The name of the volume resource for a VM without the key {@code volume}. */
  public static String generatedVolume(Yaml.Entry vm) {
    return vm.value()
        .get("storage")
        .flatMap(storage -> storage.text("name"))
        .filter(name -> DefinedNames.good(name, MAX_VOLUME_NAME))
        .orElse(VmSpec.defaultVolume(vm.key()));
  }

  private Yaml.Entry volume() {
    String name = generatedVolume(vm);
    return entry(
        name,
        entry("agent", "drbd"),
        entry("with", entry("resource", name)),
        entry(
            OptionNames.Resource.PROMOTABLE,
            entry(OptionNames.Resource.CLONE_MAX, "2"),
            entry(OptionNames.Resource.NOTIFY, "true"),
            entry(OptionNames.Resource.PROMOTE_FOR_MIGRATION, "true")));
  }

  private Yaml.Entry guest(Yaml root) {
    Yaml written = vm.value();
    boolean xen = written.text("hypervisor").equals(Optional.of(HypervisorType.XEN.text()));
    Yaml volume =
        written
            .get(VmSpec.FILE_SYSTEM)
            .or(() -> written.get("volume"))
            .orElse(scalar(generatedVolume(vm)));
    List<Yaml> needs = new ArrayList<>(List.of(volume));
    written.get(ConstraintKeys.DEPENDS_ON).stream()
        .flatMap(value -> value.items().stream())
        .filter(other -> !other.asText().equals(volume.asText()))
        .forEach(needs::add);
    Yaml.Entry defaults =
        entry(
            vm.key(),
            entry("agent", xen ? HypervisorType.XEN_AGENT : HypervisorType.LIBVIRT_AGENT),
            entry("with", entry(VmSpec.PARAMETER, vm.key())),
            new Yaml.Entry(
                ConstraintKeys.DEPENDS_ON, vm.position(), new Yaml.Sequence(needs, vm.position())),
            entry("live-migration", "true"),
            operations(root));
    Yaml.Entry[] own =
        written.entries().stream()
            .filter(e ->
                VmReader.KEYS.find(e.key()).isPresent()
                    && ResourceReader.WHOLE.find(e.key()).isPresent())
            .filter(e -> !e.key().equals(ConstraintKeys.DEPENDS_ON))
            .toArray(Yaml.Entry[]::new);
    // A resource overrides its template, so the defaults must not hide the template's values.
    for (Yaml template : withTemplates(root, written).stream().skip(1).toList().reversed()) {
      defaults =
          merged(
              defaults,
              entry(
                  vm.key(),
                  Stream.of("live-migration", OPERATIONS)
                      .flatMap(key -> template.find(key).stream())
                      .toArray(Yaml.Entry[]::new)));
    }
    return merged(defaults, entry(vm.key(), own));
  }

  private Yaml.Entry operations(Yaml root) {
    List<Yaml.Entry> operations = new ArrayList<>();
    operations.add(entry("migrate_to", entry("on-fail", "stay")));
    if (setsStartTimeout(root, vm.value())) {
      operations.add(entry("start", entry(TIMEOUT, START_TIMEOUT)));
    }
    if (vm.value().text(VmSpec.OS).equals(Optional.of("windows"))
        && lacksTimeout(root, vm.value(), "stop")) {
      operations.add(entry("stop", entry(TIMEOUT, WINDOWS_STOP_TIMEOUT)));
    }
    return entry(OPERATIONS, operations.toArray(Yaml.Entry[]::new));
  }

  /** Mappings are merged key by key. Any other value replaces the default. */
  private static Yaml.Entry merged(Yaml.Entry defaults, Yaml.Entry own) {
    if (!(own.value() instanceof Yaml.Mapping mapping)) {
      return own;
    }
    Map<String, Yaml.Entry> all = new LinkedHashMap<>();
    defaults.value().entries().forEach(entry -> all.put(entry.key(), entry));
    mapping.entries().forEach(entry -> all.merge(entry.key(), entry, VmExpansion::merged));
    return new Yaml.Entry(
        own.key(), own.position(), new Yaml.Mapping(List.copyOf(all.values()), mapping.position()));
  }

  private Yaml scalar(String text) {
    return new Yaml.Scalar(text, false, vm.position());
  }

  private Yaml.Entry entry(String key, String text) {
    return new Yaml.Entry(key, vm.position(), scalar(text));
  }

  private Yaml.Entry entry(String key, Yaml.Entry... entries) {
    return new Yaml.Entry(key, vm.position(), new Yaml.Mapping(List.of(entries), vm.position()));
  }
}
