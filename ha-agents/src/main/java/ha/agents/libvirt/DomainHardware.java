package ha.agents.libvirt;

import ha.host.domain.PendingChange;
import ha.model.xml.XmlTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The parts of a domain's XML that libvirt does not change by itself when it starts the domain.
 *
 * @param settings keyed by display name
 * @param writableDisks the source of each disk that keeps the guest's data, by its target
 */
record DomainHardware(Map<String, String> settings, Map<String, String> writableDisks) {
  private static final String NONE = "none";
  private static final String MEMORY = "memory";
  private static final String CPUS = "CPUs";

  static DomainHardware of(DomainXml xml) {
    XmlTree root = xml.root();
    Map<String, String> settings = new TreeMap<>();
    Map<String, String> writable = new TreeMap<>();
    // With NUMA cells, libvirt calculates the size.
    if (root.first("cpu/numa").isEmpty()) {
      settings.put(MEMORY, Math.ceilDiv(xml.memoryBytes(), 1 << 20) + " MiB");
    }
    settings.put(
        CPUS,
        root.attributes("vcpu", "current").stream()
            .findFirst()
            .or(() -> root.text("vcpu"))
            .orElse("1"));
    settings.put("host devices", "" + root.all("devices/hostdev").size());
    Set<String> targets = new TreeSet<>();
    for (XmlTree disk : root.all("devices/disk")) {
      String target = String.join("", disk.attributes("target", "dev"));
      targets.add(target);
      if (List.of("disk", "lun").contains(disk.attribute("device").orElse("disk"))
          && disk.first("readonly").isEmpty()
          && disk.first("transient").isEmpty()) {
        writable.put(target, source(disk, "volume", "file", "dev", "name"));
      }
    }
    settings.put("disks", list(targets.stream()));
    settings.put(
        "networks",
        list(
            root.all("devices/interface").stream()
                .map(nic -> source(nic, "network", "bridge", "dev"))));
    return new DomainHardware(settings, writable);
  }

  private static String list(Stream<String> values) {
    return values.sorted().reduce((one, next) -> one + " " + next).orElse(NONE);
  }

  private static String source(XmlTree device, String... attributes) {
    return Stream.of(attributes)
        .flatMap(name -> device.attributes("source", name).stream())
        .findFirst()
        .orElse("unnamed");
  }

  /** Omits the settings that may differ because of a typed VM's pending changes. */
  DomainHardware without(List<PendingChange> pending) {
    Map<String, String> rest = new TreeMap<>(settings);
    if (pending.stream().anyMatch(PendingChange::mayAffectDevices)) {
      rest.clear();
    } else if (!pending.isEmpty()) {
      rest.remove(MEMORY);
      rest.remove(CPUS);
    }
    return new DomainHardware(rest, writableDisks);
  }

  /** Ignores a value with which the domain was started, because its change is only pending. */
  List<String> differences(DomainHardware defined, DomainHardware started) {
    List<String> differences = new ArrayList<>();
    settings.forEach((name, value) -> {
      String wanted = defined.settings.getOrDefault(name, value);
      if (!value.equals(wanted) && !value.equals(started.settings.get(name))) {
        differences.add("%s: %s instead of %s".formatted(name, value, wanted));
      }
    });
    return differences;
  }

  /** For each defined disk whose writes go elsewhere, the file or device that gets them. */
  Map<String, String> overlays(DomainHardware defined, DomainHardware started) {
    Map<String, String> overlays = new TreeMap<>();
    writableDisks.forEach((target, source) -> {
      String disk = defined.writableDisks.get(target);
      if (disk != null && !writesTo(disk) && !started.writesTo(source)) {
        overlays.put(disk, source);
      }
    });
    return overlays;
  }

  boolean writesTo(String disk) {
    return writableDisks.containsValue(disk)
        || writableDisks.values().stream().anyMatch(source -> isSameFile(source, disk));
  }

  private static boolean isSameFile(String one, String other) {
    try {
      return Files.isSameFile(Path.of(one), Path.of(other));
    } catch (IOException | InvalidPathException e) {
      return false;
    }
  }
}
