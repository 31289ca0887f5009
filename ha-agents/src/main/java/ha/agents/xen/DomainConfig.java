package ha.agents.xen;

import ha.model.vm.XlSettings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The settings of an xl.cfg(5) file that the agent needs. Only {@code xl} reads the others.
 *
 * @param disks the files and devices that back the domain's disks
 */
record DomainConfig(
    Optional<String> name, Optional<String> uuid, Optional<Long> memoryMib, List<String> disks) {
  DomainConfig {
    disks = List.copyOf(disks);
  }

  static DomainConfig read(String text) {
    XlSettings settings = XlSettings.read(text);
    return new DomainConfig(
        settings.value("name"),
        settings.value("uuid").map(uuid -> uuid.toLowerCase(Locale.ROOT)),
        settings.number("maxmem").or(() -> settings.number("memory")),
        settings.list("disk").stream()
            .map(XlDisk::read)
            .filter(XlDisk::isLocalPath)
            .map(XlDisk::target)
            .toList());
  }
}
