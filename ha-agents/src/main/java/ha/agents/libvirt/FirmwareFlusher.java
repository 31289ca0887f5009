package ha.agents.libvirt;

import ha.agents.command.Pause;
import ha.model.vm.FirmwareVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes the firmware state of a running domain once per second, if it has changed. QEMU never
 * flushes UEFI variables, and the state of a TPM needs its last good copy.
 */
final class FirmwareFlusher implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(FirmwareFlusher.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final Optional<Path> variables;
  private final Optional<TpmState> tpm;
  private final BooleanSupplier qemuRuns;
  private final BooleanSupplier swtpmRuns;
  private final ByteBuffer buffer = ByteBuffer.allocate(16 << 10);
  private long flushedChecksum = -1;

  FirmwareFlusher(DomainXml xml, BooleanSupplier qemuRuns, BooleanSupplier swtpmRuns) {
    this.variables = xml.uefiDevice();
    this.tpm = xml.tpmDevice().map(TpmState::new);
    this.qemuRuns = qemuRuns;
    this.swtpmRuns = swtpmRuns;
  }

  /** Returns when QEMU has exited or the thread is interrupted. */
  @Override
  public void run() {
    boolean failing = false;
    try {
      while (qemuRuns.getAsBoolean()) {
        try {
          flush();
          failing = false;
        } catch (IOException e) {
          if (!failing && !Thread.currentThread().isInterrupted()) {
            LOG.warn("Cannot flush the firmware state of a VM: {}", e.toString());
          }
          failing = true;
        }
        Pause.of(INTERVAL);
      }
    } catch (InterruptedException e) {
      // The domain has stopped or migrated.
    }
  }

  private void flush() throws IOException {
    if (tpm.isPresent() && swtpmRuns.getAsBoolean()) {
      tpm.get().flush();
    }
    if (variables.isPresent()) {
      flushVariables(variables.get());
    }
  }

  /** The read is served by the page cache. A flush would reach the disks of both nodes. */
  private void flushVariables(Path device) throws IOException {
    try (FileChannel file = FileChannel.open(device)) {
      CRC32C content = new CRC32C();
      while (file.position() < FirmwareVolume.NVRAM_BYTES && file.read(buffer.clear()) >= 0) {
        content.update(buffer.flip());
      }
      if (content.getValue() != flushedChecksum) {
        file.force(false);
        flushedChecksum = content.getValue();
      }
    }
  }
}
