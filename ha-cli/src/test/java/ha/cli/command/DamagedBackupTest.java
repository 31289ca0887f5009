package ha.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import ha.api.backup.Backup;
import ha.model.NodeName;
import ha.model.json.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged backup is rejected, unless the damage changes none of its content. */
class DamagedBackupTest {
  private static final Backup BACKUP =
      new Backup(
          new Backup.About("shop", new NodeName("alice"), Instant.EPOCH, 1, "/c.yaml", "/ledger"),
          new TreeMap<>(
              Map.of(
                  Backup.DEFINITIONS,
                  "cluster: {name: shop}".getBytes(StandardCharsets.UTF_8),
                  "files/etc/had/key",
                  "secret-alice".getBytes(StandardCharsets.UTF_8))));

  @TempDir private Path directory;
  private byte[] intact = new byte[0];

  @BeforeEach
  void write() throws IOException {
    BACKUP.write(directory.resolve("intact.zip"));
    intact = Files.readAllBytes(directory.resolve("intact.zip"));
  }

  private Optional<String> content(byte[] archive) throws IOException {
    Path file = Files.write(directory.resolve("damaged.zip"), archive);
    try {
      return Optional.of(Json.text(Backup.read(file)));
    } catch (IOException rejected) {
      return Optional.empty();
    }
  }

  @Test
  void aFlippedBitInAnyByteNeverChangesWhatIsRestored() throws IOException {
    Optional<String> original = Optional.of(Json.text(BACKUP));
    assertThat(content(intact)).isEqualTo(original);
    for (int at = 0; at < intact.length; at++) {
      byte[] damaged = intact.clone();
      damaged[at] = (byte) (damaged[at] ^ (1 << (at % 8)));
      assertThat(content(damaged)).as("byte %d", at).isIn(Optional.empty(), original);
    }
  }

  @Test
  void aTruncatedBackupIsRejected() throws IOException {
    for (int length = 0; length < intact.length; length += 13) {
      assertThat(content(Arrays.copyOf(intact, length))).as("%d bytes", length).isEmpty();
    }
  }

  @Test
  void anEntryAboveTheLimitIsRejectedBeforeItIsUnpacked() throws IOException {
    int firstIndexEntry = new String(intact, StandardCharsets.ISO_8859_1).indexOf("PK\1\2");
    ByteBuffer.wrap(intact).order(ByteOrder.LITTLE_ENDIAN).putInt(firstIndexEntry + 24, 300 << 20);
    Path file = Files.write(directory.resolve("large.zip"), intact);

    assertThatIOException().isThrownBy(() -> Backup.read(file)).withMessageContaining("256 MiB");
  }
}
