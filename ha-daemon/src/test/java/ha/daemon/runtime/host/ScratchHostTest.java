package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.storage.host.StorageHost;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchHostTest {
  @TempDir Path stage;
  @TempDir Path server;

  @Test
  void theNotesOfTheRealDaemonAreNeitherSeenNorChanged() throws Exception {
    Path note = Files.writeString(server.resolve("web-disk.hold"), "frozen");
    StorageHost host = new ScratchHost(stage).tools();

    assertThat(host.list(server.toString())).isEmpty();
    assertThat(host.read(note.toString())).isEmpty();
    host.write(note.toString(), "thawed");
    assertThat(host.read(note.toString())).contains("thawed");
    host.delete(note.toString());
    assertThat(note).hasContent("frozen");
  }

  @Test
  void theImageLibraryIsTemporary() {
    assertThat(new ScratchHost(stage).images().directory()).startsWithRaw(stage);
  }
}
