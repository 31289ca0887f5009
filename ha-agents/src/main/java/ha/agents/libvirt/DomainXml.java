package ha.agents.libvirt;

import ha.agents.filesystem.DiskFileFlushes.GuestDisk;
import ha.host.domain.BufferedDisks;
import ha.host.domain.FirmwareXml;
import ha.model.xml.InvalidXmlException;
import ha.model.xml.XmlTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A domain's XML, as libvirt's "Domain XML format" describes it. */
record DomainXml(String text, XmlTree root) {
  private static final String UNIT_PREFIXES = "kmgtpe";
  private static final int MAX_CACHED = 256;

  /** Each monitor and each host check needs the same definitions again. */
  private static final Map<String, DomainXml> PARSED = new ConcurrentHashMap<>();

  /**
   * Throws {@link InvalidXmlException}. The result is shared, so its elements must not be changed.
   */
  static DomainXml parse(String text) {
    if (PARSED.size() > MAX_CACHED) {
      PARSED.clear();
    }
    return PARSED.computeIfAbsent(text, DomainXml::read);
  }

  private static DomainXml read(String text) {
    XmlTree root = XmlTree.parse(text);
    if (!root.name().equals("domain")) {
      throw new InvalidXmlException(0, "the root element must be <domain>");
    }
    return new DomainXml(text, root);
  }

  ManagedDomain domain(String name) {
    return new ManagedDomain(name, uuid(), memoryBytes(), number("vcpu").orElse(1L));
  }

  /** In the form that libvirt prints. In XML, upper case is allowed and hyphens are optional. */
  Optional<String> uuid() {
    return root.text("uuid")
        .map(uuid -> uuid.replaceAll("[- ]", "").toLowerCase(Locale.ROOT))
        .filter(digits -> digits.matches("[0-9a-f]{32}"))
        .map(digits -> digits.replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-"));
  }

  /** 0 if the XML has no valid size. */
  long memoryBytes() {
    String unit =
        root.attributes("memory", "unit").stream().findFirst().orElse("k").toLowerCase(Locale.ROOT);
    int power = unit.isEmpty() ? 0 : UNIT_PREFIXES.indexOf(unit.charAt(0)) + 1;
    double bytes = number("memory").orElse(0L) * Math.pow(unit.matches(".b") ? 1000 : 1024, power);
    return bytes < 1e18 ? (long) bytes : 0;
  }

  private Optional<Long> number(String path) {
    return root.text(path).filter(digits -> digits.matches("\\d{1,18}")).map(Long::valueOf);
  }

  /** The reasons why the cluster cannot manage this domain safely, on any node. */
  List<String> problems(String expectedName) {
    List<String> problems = new ArrayList<>();
    String name = root.text("name").orElse("");
    if (!name.equals(expectedName)) {
      problems.add(
          "the domain name in the XML is '%s', but the cluster expects '%s'; use the same name, or set the parameter 'name'"
              .formatted(name, expectedName));
    }
    if (uuid().isEmpty()) {
      problems.add("the XML has no valid <uuid>; add one, for example from uuidgen");
    }
    if (root.attributes("devices/disk/driver", "cache").contains("unsafe")) {
      problems.add("a disk has cache='unsafe', which loses data in a failover; use cache='none'");
    }
    if (root.all("devices/tpm").size() > (tpmDevice().isPresent() ? 1 : 0)) {
      problems.add(
          "the domain has a TPM, whose state is stored on one node and would be lost in a"
              + " failover; remove <tpm>, after you have unsealed any disk encryption keys. A VM"
              + " from hactl vm create --tpm gets a new, replicated TPM");
    }
    if (hasUefiVariables() && uefiVariables().isEmpty() && !hasNetworkVariables()) {
      problems.add(
          "libvirt would store the UEFI variables on one node, where a failover loses them; set"
              + " <nvram> to a file on a replicated file system, or set <loader stateless='yes'/>");
    }
    return problems;
  }

  /** The writable disks that are files. */
  List<GuestDisk> diskFiles() {
    return root.all("devices/disk").stream()
        .filter(disk -> disk.attribute("device").orElse("disk").equals("disk"))
        .filter(disk -> disk.first("readonly").isEmpty())
        .map(disk ->
            new GuestDisk(
                disk.attribute("source", "file"),
                Set.of("none", "directsync").contains(disk.attribute("driver", "cache"))))
        .filter(disk -> !disk.path().isEmpty())
        .toList();
  }

  /** The text that libvirt gets. */
  String forStart() {
    return BufferedDisks.in(text, directFilesOnOcfs2());
  }

  /** The files that need {@link BufferedDisks}. It accesses their file systems. */
  List<String> directFilesOnOcfs2() {
    return diskFiles().stream()
        .filter(GuestDisk::direct)
        .map(GuestDisk::path)
        .filter(DomainXml::isOnOcfs2)
        .toList();
  }

  private static boolean isOnOcfs2(String file) {
    try {
      return Files.getFileStore(Path.of(file)).type().equals("ocfs2");
    } catch (IOException e) {
      return false; // QEMU reports a missing file, and the monitor an unsafe one.
    }
  }

  private boolean hasUefiVariables() {
    boolean uefi =
        root.attributes("os", "firmware").contains("efi")
            || root.attributes("os/loader", "type").contains("pflash");
    return uefi && !root.attributes("os/loader", "stateless").contains("yes");
  }

  private boolean hasNetworkVariables() {
    return root.attributes("os/nvram", "type").contains("network");
  }

  Optional<Path> uefiVariables() {
    return root.text("os/nvram")
        .or(() -> root.attributes("os/nvram/source", "file").stream().findFirst())
        .or(() -> root.attributes("os/nvram/source", "dev").stream().findFirst())
        .map(Path::of);
  }

  /**
   * The variables on a device, or in the file of a typed VM. The agent checks and flushes these.
   */
  Optional<Path> uefiDevice() {
    return Stream.concat(
            root.attributes("os/nvram/source", "dev").stream(),
            root.attributes("os/nvram/source", "file").stream()
                .filter(_ -> root.first("metadata/vm").isPresent()))
        .findFirst()
        .map(Path::of);
  }

  /** Present if the domain has a TPM that the agent runs, as {@link FirmwareXml} describes it. */
  Optional<Path> tpmDevice() {
    List<String> sockets = root.attributes("devices/tpm/backend/source", "path");
    return root.attributes("metadata/state", "dev").stream()
        .findFirst()
        .filter(device -> device.matches("/[\\w./-]+"))
        .filter(_ -> uuid().map(FirmwareXml::tpmSocket).filter(sockets::contains).isPresent())
        .map(Path::of);
  }
}
