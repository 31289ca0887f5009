package ha.checks.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A backup archive. With tag 1 the input is its backup.json, so that the checksums are right. */
final class BackupTarget implements FuzzTarget {
  private static final String ABOUT =
      """
      {"cluster": "example", "node": "alice", "at": "2026-01-01T00:00:00Z", "revision": 3,
       "clusterFile": "/etc/had/cluster.yaml", "ledger": "/var/lib/had/ledger"}
      """;

  private final HiddenMethod read = HiddenMethod.of("ha.api.backup.Backup", "read", Path.class);
  private final Path file = Files.createTempFile("fuzz-backup", ".zip");

  BackupTarget() throws IOException, ReflectiveOperationException {}

  private static byte[] archive(byte[] about) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (String name : List.of("backup.json", "definitions.yaml", "files/etc/had/had.yaml")) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
        zip.putNextEntry(entry);
        zip.write(name.endsWith(".json") ? about : "node: alice\n".getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    return List.of(Tagged.of(0, archive(ABOUT.getBytes(UTF_8))), Tagged.of(1, ABOUT));
  }

  @Override
  public boolean accepts(byte[] input) throws Exception {
    byte[] body = Tagged.body(input);
    Files.write(file, Tagged.tag(input, 2) == 0 ? body : archive(body));
    try {
      read.call(file);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(file);
  }
}
