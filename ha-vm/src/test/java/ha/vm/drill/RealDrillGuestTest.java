package ha.vm.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.MonoClock;
import ha.model.vm.HypervisorType;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Boots the drill's guest in QEMU, and receives its Ethernet frames over loopback. */
@NeedsPackages
final class RealDrillGuestTest {
  private static final String QEMU = "/usr/bin/qemu-system-x86_64";
  private static final String KVM =
      "-M q35 -drive if=none,id=disk,format=raw,file=%s -device pcie-root-port,id=slot1 -device"
          + " virtio-blk-pci,drive=disk,bus=slot1 -device rtl8139,netdev=net,addr=0x10,romfile=";

  /** The devices that Xen gives to an HVM guest. */
  private static final String XEN =
      "-M pc -drive if=ide,format=raw,cache=writeback,file=%s -device"
          + " rtl8139,netdev=net,addr=4,romfile=";

  private final DrillGuest guest = new DrillGuest("0a0b0c");
  private final RecordAudit audit = new RecordAudit(Optional.empty());

  @Test
  void aRecordThatTheDiskHasLostIsDetected(@TempDir Path directory) throws Exception {
    Needs.that(Files.exists(Path.of(QEMU)), "install qemu-system-x86");
    Path disk = Files.write(directory.resolve("disk.raw"), guest.image(HypervisorType.KVM));
    runAndKill(KVM, disk, 40);
    runAndKill(KVM, disk, 1);
    assertThat(audit.result(Optional.empty()).restarted()).isTrue();

    try (RandomAccessFile file = new RandomAccessFile(disk.toFile(), "rw")) {
      file.seek(35 * 512);
      file.write(new byte[512]);
    }
    runAndKill(KVM, disk, 1);

    assertThatThrownBy(() -> audit.result(Optional.empty()))
        .hasMessageContaining("record 35 is missing");
  }

  @Test
  void aRecordIsNotReportedWhileTheIdeDiskCannotFlushIt(@TempDir Path directory) throws Exception {
    Needs.that(Files.exists(Path.of(QEMU)), "install qemu-system-x86");
    Path disk = Files.write(directory.resolve("disk.raw"), guest.image(HypervisorType.XEN));
    Path faults =
        Files.writeString(
            directory.resolve("faults"),
            "[inject-error]\nevent = \"flush_to_disk\"\niotype = \"flush\"\nerrno = \"5\"\n");
    runAndKill(XEN, disk, 5);

    String failing = XEN.replace("file=%s", "werror=report,file=blkdebug:" + faults + ":%s");
    assertThatThrownBy(() -> runAndKill(failing, disk, 1, Duration.ofSeconds(3)))
        .isInstanceOf(SocketTimeoutException.class);
  }

  private void runAndKill(String devices, Path disk, int records)
      throws IOException, InterruptedException {
    runAndKill(devices, disk, records, Duration.ofMinutes(1));
  }

  private void runAndKill(String devices, Path disk, int records, Duration timeout)
      throws IOException, InterruptedException {
    try (DatagramSocket network = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"))) {
      network.setSoTimeout((int) timeout.toMillis());
      String command =
          QEMU
              + " -m 64 -nodefaults -display none "
              + devices.formatted(disk)
              + " -netdev socket,id=net,localaddr=127.0.0.1:0,udp=127.0.0.1:"
              + network.getLocalPort();
      Process qemu =
          new ProcessBuilder(command.split(" ", -1))
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try {
        byte[] frame = new byte[60];
        for (int i = 0; i < records; i++) {
          network.receive(new DatagramPacket(frame, frame.length));
          assertThat((int) ByteBuffer.wrap(frame).getChar(12)).isEqualTo(DrillGuest.ETHER_TYPE);
          audit.accept(
              guest.read(Arrays.copyOfRange(frame, 14, 60)).orElseThrow(), MonoClock.SYSTEM.now());
        }
      } finally {
        qemu.destroyForcibly().waitFor();
      }
    }
  }
}
