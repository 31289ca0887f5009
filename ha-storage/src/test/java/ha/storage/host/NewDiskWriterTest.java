package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.storage.simulated.SimulatedDrbd;
import ha.storage.simulated.SimulatedHost;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A copy is complete or refused (S19). */
final class NewDiskWriterTest {
  private static final int BYTES = 4096;

  private final SimulatedHost host = new SimulatedHost();

  NewDiskWriterTest() {
    SimulatedDrbd.Resource replica = host.drbd.up("web");
    replica.primary = true;
    replica.attach(
        100,
        host.lvm.addVolume(host.lvm.addGroup("ha", "/dev/sda", 1 << 30), "web", 4 << 20),
        BYTES);
    host.install(_ -> BYTES + "\n", "blockdev");
  }

  @Test
  void aLargerImageIsNotTruncated() {
    assertThatThrownBy(() -> write(BYTES + 1, BYTES + 1)).hasMessageContaining("but the image has");
  }

  @Test
  void anImageThatEndsEarlyIsNotPadded() {
    assertThatThrownBy(() -> write(BYTES - 1, BYTES)).hasMessageContaining("has fewer than");
  }

  private void write(int actual, int declared) throws IOException, InterruptedException {
    new NewDiskWriter(host, "/dev/drbd100", () -> {})
        .write(new ByteArrayInputStream(new byte[actual]), declared, _ -> {});
  }
}
