package ha.daemon.runtime.check;

import ha.agents.vm.HostQueries;
import ha.core.controller.state.HostProblem;
import ha.host.ToolQuery;
import ha.host.domain.StartTestVm;
import ha.host.libvirt.LibvirtDriver;
import ha.host.schedule.CoreSnapshot;
import ha.model.system.OptionalFiles;
import ha.model.vm.VmRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Starts a {@link StartTestVm}. Unlike a dry run, this uses QEMU, its ROMs and user, libvirt's
 * hooks and logs, and the security policy.
 */
final class TestVmCheck implements ReadinessCheck {
  private static final LibvirtDriver VIRSH = LibvirtDriver.SYSTEM;
  private static final String FILE = "/run/had/checks/" + StartTestVm.NAME + ".xml";
  private static final Pattern REQUIRES_CONFINEMENT =
      Pattern.compile("(?m)^\\s*security_require_confined\\s*=\\s*1");

  private Optional<String> acceptedPolicy = Optional.empty();

  @Override
  public boolean appliesTo(CoreSnapshot state) {
    return state.record().vms().stream().anyMatch(CheckedServer::usesLibvirt);
  }

  @Override
  public Optional<String> inputs(CheckedServer server) {
    acceptedPolicy = acceptedPolicy.or(() -> Optional.of(policy(server)));
    return Optional.of(
        definition(server, false)
            + policy(server)
            + server.fingerprint(
                LibvirtDriver.PROGRAM,
                "qemu-system-x86_64",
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

  /**
   * A restart of libvirt waits up to 30 s for a running start, and answers no monitor meanwhile.
   */
  @Override
  public boolean awaitsStableInputs() {
    return true;
  }

  /** On an overloaded host, the start would make the monitors of the real VMs time out. */
  @Override
  public boolean postponesRoutineRun(CheckedServer server) {
    return OptionalFiles.text(server.at("/proc/loadavg"))
            .map(line -> Double.parseDouble(line.split(" ", 2)[0]))
            .orElse(0.0)
        > Runtime.getRuntime().availableProcessors();
  }

  private static String policy(CheckedServer server) {
    return server.fingerprintOfFiles(
        "apparmor_parser",
        "/etc/apparmor.d/abstractions/libvirt-qemu",
        "/etc/apparmor.d/abstractions/libvirt-qemu.d/*",
        "/etc/apparmor.d/local/abstractions/*",
        "/etc/apparmor.d/libvirt/TEMPLATE.qemu");
  }

  private static Optional<String> definition(CheckedServer server, boolean confined) {
    return server.libvirtVms().stream()
        .min(Comparator.comparing(VmRecord::hypervisor))
        .map(vm -> StartTestVm.like(vm, confined));
  }

  @Override
  public Optional<HostProblem> run(CheckedServer server) throws IOException, InterruptedException {
    String policy = policy(server);
    // libvirt answers no monitor while it compiles AppArmor profiles, so only a new policy is
    // tested.
    boolean confined =
        !acceptedPolicy.orElse(policy).equals(policy)
            || REQUIRES_CONFINEMENT
                .matcher(server.host().read("/etc/libvirt/qemu.conf").orElse(""))
                .find();
    Optional<String> definition = definition(server, confined);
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
      acceptedPolicy = Optional.of(policy);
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
