package ha.agents.libvirt;
import ha.pacemaker.cib.XmlElement;
import ha.model.xml.InvalidXmlException;

import ha.model.system.PrivateFiles;
import ha.model.vm.HostReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that the target of a migration can run a domain, before the domain is touched.
 *
 * @param xml the XML of the running domain, in which libvirt has resolved the machine type and CPU
 *     model
 * @param scratch a file that this check may write
 */
record TargetCheck(Virsh source, Virsh target, DomainXml xml, Path scratch) {
  private static final Pattern AVAILABLE_KIB =
      Pattern.compile("(?m)^(?:free|buffers|cached) *: *(\\d{1,15}) KiB$");

  private static final List<String> MEMORY = List.of("nodememstats");
  private static final List<String> NETWORKS = List.of("net-list", "--name");
  private static final List<String> INTERFACES = List.of("iface-list", "--all");
  private static final List<String> HOST = List.of("capabilities");
  private static final List<String> DOMAINS = List.of("list", "--all", "--uuid", "--name");

  /** Empty if nothing prevents the migration. */
  List<String> problems(ManagedDomain domain, boolean checkMemory) throws InterruptedException {
    String ours =
        hasHostCpu() || xml.root().first("os/loader").isPresent()
            ? source.read(capabilities().toArray(String[]::new)).orElse("")
            : "";
    try {
      // A domain with the host's CPU needs every feature of the source, which libvirt does not
      // check.
      PrivateFiles.replace(scratch, hasHostCpu() ? ours : xml.text());
    } catch (IOException e) {
      return List.of("the CPU cannot be checked: " + e);
    }
    // Each connection costs an SSH login.
    TargetAnswers answers =
        new TargetAnswers(
            target,
            target.readAll(
                List.of(
                    HOST, MEMORY, NETWORKS, INTERFACES, capabilities(), cpuComparison(), DOMAINS)));
    DomainStatus status = answers.status(domain);
    if (!(status instanceof DomainStatus.Inactive(Optional<String> clash))) {
      return List.of(status.describe());
    }
    List<String> problems = new ArrayList<>();
    clash.ifPresent(uuid -> problems.add("another domain has the same name and the UUID " + uuid));
    if (checkMemory) {
      checkMemory(answers, problems);
    }
    Optional<String> host = answers.read(HOST).flatMap(LibvirtQueries::hostUuid);
    if (host.isPresent()
        && host.equals(source.read(HOST.getFirst()).flatMap(LibvirtQueries::hostUuid))) {
      problems.add(HostReport.SAME_UUID + "; " + HostReport.UUID_FIX);
    }
    checkNetworks(answers, problems);
    checkHypervisor(answers, ours, problems);
    return problems;
  }

  /** A query without output is repeated on its own, to get its exit status and its error. */
  private record TargetAnswers(Virsh target, Map<List<String>, String> outputs) {
    Optional<String> read(List<String> query) throws InterruptedException {
      String output = outputs.getOrDefault(query, "");
      return output.isEmpty() ? target.read(query.toArray(String[]::new)) : Optional.of(output);
    }

    String error(List<String> query) throws InterruptedException {
      return target.run(query.toArray(String[]::new)).result("virsh").reason();
    }

    DomainStatus status(ManagedDomain domain) throws InterruptedException {
      String list = outputs.get(DOMAINS);
      return list == null || list.contains(domain.name()) || list.contains(domain.uuid().orElse(""))
          ? target.status(domain)
          : new DomainStatus.Inactive(Optional.empty());
    }
  }

  private void checkMemory(TargetAnswers answers, List<String> problems)
      throws InterruptedException {
    long needed = xml.memoryBytes() >> 20;
    answers
        .read(MEMORY)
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

  private void checkNetworks(TargetAnswers answers, List<String> problems)
      throws InterruptedException {
    for (XmlElement from : xml.root().all("devices/interface/source")) {
      Optional<String> network = from.attribute("network");
      Optional<String> bridge = from.attribute("bridge");
      if (network.isPresent()) {
        if (lacks(answers.read(NETWORKS), network.get())) {
          problems.add("the libvirt network " + network.get() + " is not active");
        }
      } else if (bridge.isPresent() && lacks(answers.read(INTERFACES), bridge.get())) {
        problems.add("the bridge " + bridge.get() + " does not exist");
      }
    }
  }

  /** Not every libvirt has these drivers. The migration then fails early, which is harmless. */
  private static boolean lacks(Optional<String> table, String name) {
    return table.isPresent()
        && table.get().lines().noneMatch(row -> (row.strip() + " ").startsWith(name + " "));
  }

  private void checkHypervisor(TargetAnswers answers, String ours, List<String> problems)
      throws InterruptedException {
    Optional<String> theirs = answers.read(capabilities());
    if (theirs.isEmpty()) {
      problems.add(
          "the domain's emulator or machine type is not available: "
              + answers.error(capabilities()));
      return;
    }
    // libvirt lists only packaged firmware, so a custom file is in neither list.
    xml.root()
        .text("os/loader")
        .filter(file -> firmware(ours).contains(file) && !firmware(theirs.get()).contains(file))
        .ifPresent(file -> problems.add("the firmware " + file + " is not installed"));
    if ((hasHostCpu() || xml.root().first("cpu/model").isPresent())
        && answers.read(cpuComparison()).isEmpty()) {
      problems.add("the CPU is not compatible: " + answers.error(cpuComparison()));
    }
  }

  private boolean hasHostCpu() {
    return xml.root().attributes("cpu", "mode").stream()
        .anyMatch(List.of("host-passthrough", "maximum")::contains);
  }

  private static List<String> firmware(String capabilities) {
    try {
      return XmlElement.parse(capabilities).all("os/loader/value").stream()
          .map(XmlElement::text)
          .toList();
    } catch (InvalidXmlException e) {
      return List.of();
    }
  }

  private List<String> capabilities() {
    return forThisHypervisor("domcapabilities");
  }

  private List<String> cpuComparison() {
    return forThisHypervisor("hypervisor-cpu-compare", "--error", "--file=" + scratch);
  }

  private List<String> forThisHypervisor(String... command) {
    XmlElement root = xml.root();
    return Stream.of(
            Stream.of(command),
            root.attribute("type").map("--virttype="::concat).stream(),
            root.attributes("os/type", "arch").stream().map("--arch="::concat),
            root.attributes("os/type", "machine").stream().map("--machine="::concat))
        .flatMap(words -> words)
        .toList();
  }
}
