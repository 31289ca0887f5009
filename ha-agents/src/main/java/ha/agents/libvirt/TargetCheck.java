package ha.agents.libvirt;

import ha.host.ToolQuery;
import ha.host.libvirt.BatchOutput;
import ha.host.libvirt.DomainCapabilities;
import ha.host.libvirt.GuestPlatform;
import ha.host.libvirt.HostCapabilities;
import ha.host.libvirt.LibvirtDriver;
import ha.model.system.PrivateFiles;
import ha.model.vm.HostReport;
import ha.model.xml.XmlTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the target of a migration can run a domain, before the domain is touched.
 *
 * @param xml the XML of the running domain, in which libvirt has resolved the machine type and CPU
 *     model
 * @param scratch a file that this check may write
 */
record TargetCheck(Virsh source, Virsh target, DomainXml xml, Path scratch) {

  /** Empty if nothing prevents the migration. */
  List<String> problems(ManagedDomain domain, boolean checkMemory) throws InterruptedException {
    Optional<DomainCapabilities> ours =
        hasHostCpu() || xml.root().first("os/loader").isPresent()
            ? source.read(capabilities(source))
            : Optional.empty();
    try {
      // A domain with the host's CPU needs every feature of the source, which libvirt does not
      // check.
      PrivateFiles.replace(
          scratch, hasHostCpu() ? ours.map(DomainCapabilities::text).orElse("") : xml.text());
    } catch (IOException e) {
      return List.of("the CPU cannot be checked: " + e);
    }
    LibvirtDriver there = target.driver();
    // Each connection costs an SSH login.
    TargetAnswers answers =
        new TargetAnswers(
            target,
            target.readAll(
                there.capabilities(),
                there.availableMemoryMib(),
                there.activeNetworks(),
                there.interfaces(),
                capabilities(target),
                cpuComparison(),
                there.namesByUuid()));
    DomainStatus status = answers.status(domain);
    if (!(status instanceof DomainStatus.Inactive(Optional<String> clash))) {
      return List.of(status.describe());
    }
    List<String> problems = new ArrayList<>();
    clash.ifPresent(uuid -> problems.add("another domain has the same name and the UUID " + uuid));
    if (checkMemory) {
      checkMemory(answers, problems);
    }
    Optional<String> host = answers.read(there.capabilities()).flatMap(HostCapabilities::uuid);
    if (host.isPresent()
        && host.equals(
            source.read(source.driver().capabilities()).flatMap(HostCapabilities::uuid))) {
      problems.add(HostReport.SAME_UUID + "; " + HostReport.UUID_FIX);
    }
    checkNetworks(answers, problems);
    checkHypervisor(answers, ours, problems);
    return List.copyOf(problems);
  }

  /** A query without output is repeated on its own, to get its exit status and its error. */
  private record TargetAnswers(Virsh target, BatchOutput outputs) {
    <T> Optional<T> read(ToolQuery<T> query) throws InterruptedException {
      return outputs.hasOutput(query) ? outputs.of(query) : target.read(query);
    }

    String error(ToolQuery<?> query) throws InterruptedException {
      return target.run(query.words()).result("virsh").reason();
    }

    DomainStatus status(ManagedDomain domain) throws InterruptedException {
      Map<String, String> names = outputs.of(target.driver().namesByUuid()).orElse(null);
      return names == null
              || names.containsValue(domain.name())
              || domain.uuid().map(names::containsKey).orElse(true)
          ? target.status(domain)
          : new DomainStatus.Inactive(Optional.empty());
    }
  }

  private void checkMemory(TargetAnswers answers, List<String> problems)
      throws InterruptedException {
    long needed = xml.memoryBytes() >> 20;
    answers
        .read(target.driver().availableMemoryMib())
        .flatMap(mib -> mib)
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
    for (XmlTree from : xml.root().all("devices/interface/source")) {
      Optional<String> network = from.attribute("network");
      Optional<String> bridge = from.attribute("bridge");
      if (network.isPresent()) {
        if (lacks(answers.read(target.driver().activeNetworks()), network.get())) {
          problems.add("the libvirt network " + network.get() + " is not active");
        }
      } else if (bridge.isPresent()
          && lacks(answers.read(target.driver().interfaces()), bridge.get())) {
        problems.add("the bridge " + bridge.get() + " does not exist");
      }
    }
  }

  /** Not every libvirt has these drivers. The migration then fails early, which is harmless. */
  private static boolean lacks(Optional<List<String>> names, String name) {
    return names.isPresent() && !names.get().contains(name);
  }

  private void checkHypervisor(
      TargetAnswers answers, Optional<DomainCapabilities> ours, List<String> problems)
      throws InterruptedException {
    Optional<DomainCapabilities> theirs = answers.read(capabilities(target));
    if (theirs.isEmpty()) {
      problems.add(
          "the domain's emulator or machine type is not available: "
              + answers.error(capabilities(target)));
      return;
    }
    // libvirt lists only packaged firmware, so a custom file is in neither list.
    xml.root()
        .text("os/loader")
        .filter(file ->
            ours.isPresent()
                && ours.get().firmware().contains(file)
                && !theirs.get().firmware().contains(file))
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

  private ToolQuery<DomainCapabilities> capabilities(Virsh host) {
    return host.driver().domainCapabilities(GuestPlatform.of(xml.root()));
  }

  private ToolQuery<String> cpuComparison() {
    return target.driver().compareCpu(GuestPlatform.of(xml.root()), scratch.toString());
  }
}
