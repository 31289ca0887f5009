package ha.agents.libvirt;

import ha.agents.ToolRun.Answer;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;

/**
 * Checks that the target of a migration can run a domain, before the domain is touched.
 *
 * @param xml of the running domain, in which libvirt has resolved the machine type and CPU model
 * @param scratch a file that this check may write
 */
record TargetCheck(Virsh source, Virsh target, DomainXml xml, Path scratch) {
  private static final Pattern AVAILABLE_KIB =
      Pattern.compile("(?m)^(?:free|buffers|cached) *: *(\\d{1,15}) KiB$");

  /** Empty if nothing prevents the migration. */
  List<String> problems(ManagedDomain domain, boolean checkMemory) throws InterruptedException {
    DomainStatus status = target.status(domain);
    if (!(status instanceof DomainStatus.Inactive(Optional<String> clash))) {
      return List.of(status.describe());
    }
    List<String> problems = new ArrayList<>();
    clash.ifPresent(uuid -> problems.add("another domain has the same name and the UUID " + uuid));
    if (checkMemory) {
      checkMemory(problems);
    }
    checkNetworks(problems);
    checkHypervisor(problems);
    return problems;
  }

  private void checkMemory(List<String> problems) throws InterruptedException {
    long needed = xml.memoryBytes() >> 20;
    target
        .read("nodememstats")
        .flatMap(stats ->
            AVAILABLE_KIB
                .matcher(stats)
                .results()
                .map(r -> Long.valueOf(r.group(1)))
                .reduce(Long::sum))
        .map(kib -> kib >> 10)
        .filter(available -> available < needed)
        .ifPresent(available ->
            problems.add(
                available
                    + " MiB of memory are available, and the domain needs "
                    + needed
                    + " MiB"));
  }

  private void checkNetworks(List<String> problems) throws InterruptedException {
    for (LibvirtXml from : xml.root().all("devices/interface/source")) {
      Optional<String> network = from.attribute("network");
      Optional<String> bridge = from.attribute("bridge");
      if (network.isPresent()) {
        if (lacks(target.read("net-list", "--name"), network.get())) {
          problems.add("the libvirt network " + network.get() + " is not active");
        }
      } else if (bridge.isPresent() && lacks(target.read("iface-list", "--all"), bridge.get())) {
        problems.add("the bridge " + bridge.get() + " does not exist");
      }
    }
  }

  /** Not every libvirt has these drivers. The migration then fails early, which is harmless. */
  private static boolean lacks(Optional<String> table, String name) {
    return table.isPresent()
        && table.get().lines().noneMatch(row -> (row.strip() + " ").startsWith(name + " "));
  }

  private void checkHypervisor(List<String> problems) throws InterruptedException {
    Optional<String> theirs = target.read(forThisHypervisor("domcapabilities"));
    if (theirs.isEmpty()) {
      problems.add(
          "the domain's emulator or machine type is not available: "
              + target.run(forThisHypervisor("domcapabilities")).result("virsh").reason());
      return;
    }
    String ours = source.read(forThisHypervisor("domcapabilities")).orElse("");
    // libvirt lists only packaged firmware, so a custom file is in neither list.
    xml.root()
        .text("os/loader")
        .filter(file -> firmware(ours).contains(file) && !firmware(theirs.get()).contains(file))
        .ifPresent(file -> problems.add("the firmware " + file + " is not installed"));
    // A domain with the host's CPU needs every feature of the source, which libvirt does not check.
    boolean hostCpu =
        xml.root().attributes("cpu", "mode").stream()
            .anyMatch(List.of("host-passthrough", "maximum")::contains);
    if (hostCpu || xml.root().first("cpu/model").isPresent()) {
      checkCpu(hostCpu ? ours : xml.text(), problems);
    }
  }

  private static List<String> firmware(String capabilities) {
    try {
      return LibvirtXml.parse(capabilities).all("domainCapabilities/os/loader/value").stream()
          .map(LibvirtXml::text)
          .toList();
    } catch (XMLStreamException e) {
      return List.of();
    }
  }

  private void checkCpu(String description, List<String> problems) throws InterruptedException {
    try {
      PrivateFiles.replace(scratch, description);
      Answer answer =
          target.run(forThisHypervisor("hypervisor-cpu-compare", "--error", "--file=" + scratch));
      if (answer.written().isEmpty()) {
        problems.add("the CPU is not compatible: " + answer.result("virsh").reason());
      }
      Files.delete(scratch);
    } catch (IOException e) {
      problems.add("the CPU cannot be checked: " + e);
    }
  }

  private String[] forThisHypervisor(String... command) {
    LibvirtXml root = xml.root();
    return Stream.of(
            Stream.of(command),
            root.attribute("type").map("--virttype="::concat).stream(),
            root.attributes("os/type", "arch").stream().map("--arch="::concat),
            root.attributes("os/type", "machine").stream().map("--machine="::concat))
        .flatMap(words -> words)
        .toArray(String[]::new);
  }
}
