package ha.daemon.runtime.check;

import ha.agents.vm.HostQueries;
import ha.core.controller.state.HostProblem;
import ha.host.ToolQuery;
import ha.host.domain.StartTestVm;
import ha.host.libvirt.LibvirtDriver;
import ha.model.system.OptionalFiles;
import ha.model.vm.VmRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/**
 * Starts a {@link StartTestVm}. Unlike a dry run, this uses QEMU, its ROMs and user, libvirt's
 * hooks and logs, and the security policy.
 */
final class TestVmCheck implements ReadinessCheck {
  private static final LibvirtDriver VIRSH = LibvirtDriver.SYSTEM;
  private static final String FILE = "/run/had/checks/" + StartTestVm.NAME + ".xml";

  @Override
  public Optional<String> inputs(CheckedServer server) {
    return Optional.of(
        definition(server)
            + server.fingerprint(
                LibvirtDriver.PROGRAM,
                "qemu-system-x86_64",
                "apparmor_parser",
                "/usr/libexec/qemu-kvm",
                "/usr/lib/libvirt/*",
                "/usr/share/seabios/*",
                "/usr/share/qemu/*.rom",
                "/usr/lib/ipxe/qemu/*",
                "/etc/passwd",
                "/etc/group",
                "/etc/ld.so.cache",
                "/etc/libvirt/*",
                "/etc/libvirt/hooks/*",
                "/etc/libvirt/hooks/qemu.d/*",
                "/etc/apparmor.d/abstractions/libvirt-qemu",
                "/etc/apparmor.d/abstractions/libvirt-qemu.d/*",
                "/etc/apparmor.d/local/abstractions/*",
                "/etc/apparmor.d/libvirt/TEMPLATE.qemu",
                "/etc/systemd/system/*{virt,machine}*",
                "/run/systemd/units/*{libvirtd,virtqemud,virtlogd}*",
                "/run/libvirt/*-sock",
                "/dev/kvm",
                "/dev/net/tun",
                "/var/lib/libvirt",
                "/var/lib/libvirt/qemu",
                "/var/log/libvirt/qemu"));
  }

  /** Other libvirt commands can wait for a start, and more VMs may be about to move. */
  @Override
  public Duration quietPeriod() {
    return Duration.ofSeconds(45);
  }

  /** On an overloaded host, the start would make the monitors of the real VMs time out. */
  @Override
  public boolean postponesRoutineRun(CheckedServer server) {
    return OptionalFiles.text(server.at("/proc/loadavg"))
            .map(line -> Double.parseDouble(line.split(" ", 2)[0]))
            .orElse(0.0)
        > Runtime.getRuntime().availableProcessors();
  }

  private static Optional<String> definition(CheckedServer server) {
    return server.libvirtVms().stream()
        .min(Comparator.comparing(VmRecord::hypervisor))
        .map(StartTestVm::like);
  }

  @Override
  public Optional<HostProblem> run(CheckedServer server) throws IOException, InterruptedException {
    Optional<String> definition = definition(server);
    if (definition.isEmpty()) {
      return Optional.empty();
    }
    try {
      // A restart of libvirt during a test leaves the domain behind.
      if (server.query(VIRSH.activeUuids()).contains(StartTestVm.UUID)) {
        server.query(ToolQuery.text(VIRSH.destroy(StartTestVm.UUID)));
      }
      server.host().write(FILE, definition.get());
      server.query(VIRSH.testStart(FILE));
      return Optional.empty();
    } catch (HostQueries.QueryFailed e) {
      return CheckedServer.problem(
          "libvirt cannot start a test VM: " + e.getMessage(),
          "fix that error on "
              + server.self()
              + "; for details, run there: journalctl -u libvirtd -u virtqemud");
    }
  }
}
