package ha.model.yaml.read;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.model.key.TextForms;
import ha.model.vm.HypervisorType;
import ha.model.vm.SshPublicKeys;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the section {@code vms}. {@link VmExpansion} handles the resource options in it. */
final class VmReader {
  private static final Keys VALUES =
      VmKeyGroup.SETTINGS
          .keys()
          .and(VmKeyGroup.NOTES.keys())
          .and(VmKeyGroup.RESTART.keys())
          .and(VmKeyGroup.SNAPSHOTS.keys())
          .and(VmKeyGroup.REPAIR.keys())
          .and(VmKeyGroup.CREATION.keys());
  static final Keys KEYS = DefinitionKeys.of("vm").and(VALUES).and(DefinitionKeys.RESOURCE_OPTIONS);
  private static final Keys DISK = VmKeyGroup.DISK.keys().and(VmKeyGroup.DISK_IMAGE.keys());
  private static final String CLOUD_INIT = "cloud-init";
  private static final int MAX_NAME = 35;

  /** A disk's name is its serial number in the guest, which has at most 20 characters. */
  private static final int MAX_DEVICE_NAME = 20;

  /** The log would truncate a longer value. */
  private static final int MAX_VALUE = 8192;

  private final ReadContext context;
  private final Fields vm;
  private final SortedMap<String, String> values = new TreeMap<>();

  private VmReader(Fields vm) {
    this.context = vm.context;
    this.vm = vm;
  }

  static SortedMap<ResourceId, VmSpec> read(Fields file, Collection<ResourceDefinition> resources) {
    SortedMap<ResourceId, VmSpec> vms = new TreeMap<>();
    Set<String> names = new TreeSet<>();
    for (Yaml.Entry entry : file.entries(VmSpec.SECTION)) {
      names.add(entry.key());
      file.context.uses.addKey(entry);
      if (checkName(file.context, entry, "VM", MAX_NAME)) {
        file.context
            .fields(entry.value(), "VM '" + entry.key() + "'", KEYS)
            .ifPresent(fields -> vms.put(new ResourceId(entry.key()), new VmReader(fields).spec()));
      }
    }
    for (ResourceDefinition resource : resources) {
      if (!names.contains(resource.id().value())) {
        resource.withParameters((primitive, sets) -> refuseRecord(file.context, primitive, sets));
      }
    }
    return vms;
  }

  /** A second resource with the same record would start the VM twice. */
  private static void refuseRecord(
      ReadContext context, Primitive resource, List<AttributeSet> parameters) {
    if (AttributeSet.first(parameters, VmSpec.PARAMETER).isPresent()
        && Stream.of(HypervisorType.values())
            .anyMatch(type -> resource.agent().equals(AgentRef.builtIn(type.agent())))) {
      context.findings.error(
          FindingCode.CONFIG_MISPLACED_KEY,
          resource.position(),
          "resource '" + resource.id() + "' has the parameter 'vm', which only the cluster can set",
          "",
          "define the VM under 'vms', or use the parameter 'definition' or 'config'");
    }
  }

  static boolean isName(String name) {
    return name.length() <= MAX_NAME && name.matches("[a-z]([a-z0-9-]*[a-z0-9])?");
  }

  private static boolean checkName(
      ReadContext context, Yaml.Entry entry, String kind, int maximum) {
    boolean valid = isName(entry.key()) && entry.key().length() <= maximum;
    if (!valid) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_NAME,
          entry.position(),
          "'" + entry.key() + "' is not a valid name for a " + kind,
          "at most " + maximum + " lowercase letters, digits and hyphens, starting with a letter",
          "choose another name");
    }
    return valid;
  }

  private VmSpec spec() {
    readValues(vm, "", VALUES);
    Map<String, Fields> disks = devices("disks", "disk", DISK);
    Map<String, Fields> networks = devices("networks", "network", VmKeyGroup.NETWORK.keys());
    vm.inside("storage", "storage", VmKeyGroup.STORAGE.keys()).ifPresent(this::storage);
    boolean cloudInit =
        cloudInit().orElse(disks.values().stream().anyMatch(disk -> disk.has("image")));
    VmSpec spec =
        new VmSpec(List.copyOf(disks.keySet()), List.copyOf(networks.keySet()), cloudInit, values);
    if (vm.mapping("disks").filter(all -> all.entries().isEmpty()).isPresent()) {
      vm.wrong("disks", "at least one disk", "add a disk, such as root: {size: 40G}");
    }
    disks.forEach((name, disk) -> checkDisk(spec, name, disk));
    VmSizes.problem(spec.memoryBytes(), spec.cpus())
        .ifPresent(_ ->
            vm.wrong(
                VmSpec.MEMORY,
                "at least 64M, in whole MiB",
                "write G or M, as in 4G; GB and MB are powers of ten"));
    checkBootOrder(spec);
    if (spec.secureBoot() && !spec.isUefi()) {
      vm.refuse(
          FindingCode.CONFIG_MISSING_KEY,
          VmSpec.SECURE_BOOT,
          "Secure Boot needs UEFI",
          "",
          "add firmware: uefi, or remove 'secure-boot'");
    }

    if (spec.fileSystem().isPresent() && spec.flag("discard")) {
      refuse(vm, "discard", "would release the space that the files of the disks have reserved");
    }
    if (spec.value(VmSpec.RAW).orElse("").matches("(?s).*passwd\\s*=.*")) {
      vm.refuse(
          FindingCode.CONFIG_INVALID_VALUE,
          VmSpec.RAW,
          "'raw' contains a password, which every operator could read in the configuration",
          "",
          "remove the password together with its network listener; the web console shows the"
              + " screen");
    }
    vm.mapping("with").ifPresent(this::checkParameters);
    return spec;
  }

  private void checkBootOrder(VmSpec spec) {
    List<String> devices =
        Stream.of(spec.disks(), spec.networks(), List.of(VmSpec.CDROM))
            .flatMap(List::stream)
            .toList();
    if (!spec.list(VmSpec.BOOT).stream()
        .allMatch(name -> Collections.frequency(devices, name) == 1)) {
      vm.wrong(
          VmSpec.BOOT,
          "names that each belong to one device of the VM",
          "choose from " + String.join(", ", devices));
    }
  }

  private void checkParameters(Yaml.Mapping with) {
    Fields parameters = new Fields(context, with, "with", Keys.NONE);
    refuse(parameters, VmSpec.PARAMETER, "is set by the cluster");
    for (String key : VmSpec.REPLACED_PARAMETERS) {
      parameters.refuse(
          FindingCode.CONFIG_MISPLACED_KEY,
          key,
          "'" + key + "' cannot be set for a VM of the section 'vms'",
          "",
          "use the key 'raw' for settings of the guest, or move the VM to the section 'resources'"
              + " with: hactl resource set NAME "
              + key
              + "=VALUE");
    }
  }

  private Map<String, Fields> devices(String section, String kind, Keys keys) {
    Map<String, Fields> devices = new LinkedHashMap<>();
    for (Yaml.Entry entry : vm.entries(section)) {
      if (checkName(context, entry, kind, MAX_DEVICE_NAME)) {
        context
            .fields(entry.value(), kind + " '" + entry.key() + "'", keys)
            .ifPresent(fields -> devices.put(entry.key(), fields));
      }
    }
    devices.forEach((name, fields) -> readValues(fields, section + "." + name + ".", keys));
    return devices;
  }

  private void checkDisk(VmSpec spec, String name, Fields disk) {
    disk.take("image-node").ifPresent(context::node);
    if (!disk.has("size") && !disk.has("image") && !vm.has("volume")) {
      disk.error(
          FindingCode.CONFIG_MISSING_KEY,
          disk.owner() + " has no size",
          "the key 'size' or 'image'",
          "add size: 40G");
    }
    if (spec.image(name).isPresent() && !disk.has("format") && spec.imageFormat(name).isEmpty()) {
      disk.error(
          FindingCode.CONFIG_MISSING_KEY,
          "the file name does not show the format of the image of " + disk.owner(),
          "the key 'format'",
          "add format: qcow2 or format: raw; Ubuntu's .img files are qcow2, and a block device is"
              + " usually raw");
    }
  }

  private void storage(Fields storage) {
    readValues(storage, "storage.", VmKeyGroup.STORAGE.keys());
    if (!DefinedNames.good(
        values.getOrDefault(VmSpec.NEW_VOLUME, "none"), VmExpansion.MAX_VOLUME_NAME)) {
      storage.wrong(
          "name", "at most 40 letters, digits and hyphens", "use a name such as web-disk2");
    }
    if (vm.has("volume")) {
      refuse(storage, "name", "does not apply to an existing volume");
      refuse(storage, "link", "does not apply to an existing volume");
      if (!storage.has("nodes")) {
        refuse(storage, "volume-group", "applies to an existing volume only together with 'nodes'");
      }
    }
    if (vm.has(VmSpec.FILE_SYSTEM)) {
      refuse(storage, "volume-group", "does not apply to files");
    }
    List<NodeName> nodes = storage.each("nodes", context::node);
    int written = storage.take("nodes").map(list -> list.items().size()).orElse(2);
    if (written != 2 || new TreeSet<>(nodes).size() < nodes.size()) {
      storage.wrong("nodes", "two different nodes", "use a value such as [alice, bob]");
    }
  }

  private Optional<Boolean> cloudInit() {
    if (vm.take(CLOUD_INIT).orElse(null) instanceof Yaml.Scalar flag) {
      return context.plain(flag, CLOUD_INIT, new Kind.Flag()).map(Boolean::valueOf);
    }
    Optional<Fields> settings = vm.inside(CLOUD_INIT, CLOUD_INIT, VmKeyGroup.CLOUD_INIT.keys());
    settings.ifPresent(this::cloudInitSettings);
    return settings.map(_ -> true);
  }

  private void cloudInitSettings(Fields settings) {
    readValues(settings, CLOUD_INIT + ".", VmKeyGroup.CLOUD_INIT.keys());
    if (!settings.has("address")) {
      refuse(settings, "gateway", "needs the key 'address'");
    }
    // The message does not quote the value, which may be a private key.
    if (!values
        .getOrDefault("cloud-init.ssh-keys", "")
        .lines()
        .filter(key -> !key.isBlank())
        .allMatch(key -> SshPublicKeys.isValid(key.replace('\t', ' ').strip()))) {
      settings.refuse(
          FindingCode.CONFIG_INVALID_VALUE,
          "ssh-keys",
          "an SSH key is not a public key in the format of OpenSSH",
          "",
          "use the content of a file such as ~/.ssh/id_ed25519.pub");
    }
  }

  private void readValues(Fields fields, String prefix, Keys keys) {
    for (Key key : keys.byName().values()) {
      String value = value(fields, key);
      if (value.length() > MAX_VALUE) {
        fields.refuse(
            FindingCode.CONFIG_TOO_LARGE,
            key.name(),
            "'" + key.name() + "' is too long",
            "at most " + MAX_VALUE + " characters",
            "shorten the value");
      } else if (!value.isEmpty()) {
        values.put(prefix + key.name(), value);
      }
    }
  }

  /** A list is declared as {@code KIND or [KIND]}. Equal sizes get the same spelling. */
  private String value(Fields fields, Key key) {
    if (key.kind() instanceof Kind.Structure) {
      Kind element = Kind.parse(key.values().split(" or ", 2)[0]);
      return String.join(
          "\n",
          fields.each(
              key.name(), item -> context.plain(item, key.name(), element).map(String::strip)));
    }
    Optional<String> value = fields.given(key.name());
    return (key.values().equals(TextForms.SIZE)
            ? value.flatMap(TextForms::bytes).map(Sizes::text)
            : value)
        .orElse("");
  }

  private static void refuse(Fields fields, String key, String reason) {
    fields.refuse(
        FindingCode.CONFIG_MISPLACED_KEY,
        key,
        "'" + key + "' " + reason,
        "",
        "remove '" + key + "'");
  }
}
