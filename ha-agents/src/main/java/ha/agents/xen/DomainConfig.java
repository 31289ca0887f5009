package ha.agents.xen;

import ha.model.vm.XlSettings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What has to be known of a domain's configuration (xl.cfg(5)); everything else is between it and
 * {@code xl}.
 *
 * @param disks files and devices that its disks lie on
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
