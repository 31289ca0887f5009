package ha.checks.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import ha.checks.Project;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks with systemd's own dependency resolver that had starts after the storage and the
 * hypervisor, and therefore stops before them. No unit is started.
 */
@NeedsPackages
final class ShutdownOrderTest {
  private static final Path ANALYZE = Path.of("/usr/bin/systemd-analyze");

  /** Stand-ins: the name of a unit, then the ordering that its upstream or Debian file has. */
  private static final List<String> INFRASTRUCTURE =
      """
      network-mount.service After=remote-fs-pre.target Before=remote-fs.target
      iscsid.service Before=remote-fs-pre.target
      iscsi.service After=iscsid.service Before=remote-fs.target
      open-iscsi.service After=iscsid.service Before=remote-fs-pre.target
      iscsi-shutdown.service After=iscsid.service Before=remote-fs-pre.target
      nvmf-autoconnect.service After=network-online.target Before=remote-fs-pre.target
      multipathd.service DefaultDependencies=no Before=local-fs-pre.target
      blk-availability.service DefaultDependencies=no After=iscsi.service After=multipathd.service
      drbd-graceful-shutdown.service After=network-online.target Before=drbd.service
      drbd-graceful-disconnect.service After=network-online.target Before=drbd.service
      drbd-graceful-down.service DefaultDependencies=no Before=blk-availability.service
      xenstored.service Before=libvirt-guests.service
      xen-qemu-dom0-disk-backend.service After=xenstored.service Before=xendomains.service
      virtqemud.service After=remote-fs.target
      virtlogd.service Before=libvirtd.service
      libvirt-guests.service After=virt-guest-shutdown.target
      machine-scope.service Before=virt-guest-shutdown.target
      """
          .lines()
          .toList();

  @TempDir private Path units;

  @BeforeEach
  void installUnits() throws IOException {
    Needs.that(Files.exists(ANALYZE), "install systemd");
    Files.copy(
        Project.thisOne().root().resolve("packaging/etc/had.service"),
        units.resolve("had.service"));
    Files.writeString(units.resolve("virt-guest-shutdown.target"), "[Unit]\n");
    for (String line : INFRASTRUCTURE) {
      String settings = line.substring(name(line).length()).replace(' ', '\n');
      Files.writeString(
          units.resolve(name(line)), "[Unit]" + settings + "\n[Service]\nExecStart=/bin/true\n");
    }
  }

  private static String name(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  @Test
  void theOrderingHasNoCycle() throws Exception {
    List<String> all = INFRASTRUCTURE.stream().map(ShutdownOrderTest::name).toList();

    assertThat(resolve(String.join(" ", all), ""))
        .contains("Installed new job had.service/start")
        .doesNotContain("ordering cycle");
  }

  /** The opposite ordering makes a cycle only if systemd orders the two jobs already. */
  @Test
  void hadStopsBeforeEachUnitEvenIfNoOtherIsActive() throws Exception {
    List<String> unordered = new ArrayList<>();
    for (String line : INFRASTRUCTURE) {
      if (!resolve(name(line), name(line)).contains("ordering cycle")) {
        unordered.add(name(line));
      }
    }
    assertThat(unordered).isEmpty();
  }

  /** Returns systemd's log of the transaction that starts had together with {@code wanted}. */
  private String resolve(String wanted, String before) throws Exception {
    Files.writeString(
        Files.createDirectories(units.resolve("had.service.d")).resolve("test.conf"),
        "[Unit]\nWants=" + wanted + "\nBefore=" + before + "\n");
    ProcessBuilder verify =
        new ProcessBuilder(ANALYZE.toString(), "verify", "--man=no", "had.service")
            .directory(units.toFile())
            .redirectErrorStream(true);
    verify.environment().put("SYSTEMD_UNIT_PATH", units + ":/lib/systemd/system");
    verify.environment().put("SYSTEMD_LOG_LEVEL", "debug");
    Process process = verify.start();
    String log = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return log;
  }
}
