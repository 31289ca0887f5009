package ha.setup.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VmReadinessTest {
  @Test
  void bareServerGetsOneInstallCommand(@TempDir Path root) throws IOException {
    FakeMachine host =
        FakeMachine.in(root)
            .file("/sys/class/net/virbr0/bridge/stp_state", "1")
            .says("lsblk", "/dev/sda disk 0 0 4096  gpt \n/dev/sdb disk 0 0 4096   \n");
    assertEquals(
        List.of(
            "Found for virtual machines: no partitions or file system on /dev/sdb.",
            "Only if this cluster will run virtual machines:",
            "  Install the missing packages: apt install qemu-system-x86 libvirt-daemon-system"
                + " lvm2 drbd-utils qemu-utils xorriso",
            "  The CPU has no vmx or svm flag. Enable virtualization in the firmware.",
            "  There is no network bridge for VMs. See \"Create a bridge\" in INSTALL.md."),
        VmReadiness.of(host.source()));
  }

  @Test
  void preparedXenServerGetsOneLine(@TempDir Path root) throws IOException {
    FakeMachine host =
        FakeMachine.in(root)
            .file("/proc/xen/capabilities", "control_d\n")
            .file("/sys/class/net/xenbr0/bridge/stp_state", "0")
            .says("vgs", "  full     0\n  vg0   2559\n");
    for (String program : List.of("xl", "vgs", "drbdadm", "qemu-img", "xorriso")) {
      host.file("/usr/sbin/" + program, "");
    }
    assertEquals(
        List.of(
            "Found for virtual machines: Xen dom0; free space in volume group vg0; bridge xenbr0."),
        VmReadiness.of(host.source()));
  }
}
