package ha.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it changes what this process does with a signal")
class SpawnTest {
  @TempDir private Path directory;

  private static ProcessBuilder shell(String script) {
    return new ProcessBuilder("sh", "-c", script);
  }

  private static String all(InputStream stream) throws IOException {
    try (stream) {
      return new String(stream.readAllBytes(), UTF_8);
    }
  }

  private static void assumeSpawning() {
    assumeTrue(SystemCall.exists("posix_spawn_file_actions_addclosefrom_np"), "needs glibc 2.34");
  }

  @Test
  void streamsDirectoryAndVariablesAreTheGivenOnes() throws Exception {
    assumeSpawning();
    ProcessBuilder program = shell("cat; pwd; echo $WORD >&2; exit 3");
    program.directory(directory.toFile()).environment().put("WORD", "said");
    Process process = Spawn.start(program);
    try (OutputStream input = process.getOutputStream()) {
      input.write("heard\n".getBytes(UTF_8));
    }

    assertThat(process).isInstanceOf(Spawned.class);
    assertThat(all(process.getInputStream())).isEqualTo("heard\n" + directory.toRealPath() + "\n");
    assertThat(all(process.getErrorStream())).isEqualTo("said\n");
    assertThat(process.waitFor()).isEqualTo(3);
  }

  /** A service that inherited the log's lock or a port would block the next daemon. */
  @Test
  void noFileOfOursAndNoBlockedSignalIsInherited() throws Exception {
    Path ours = Files.createFile(directory.resolve("ours"));
    try (var _ = FileChannel.open(ours)) {
      Process files = Spawn.start(new ProcessBuilder("ls", "-l", "/proc/self/fd/"));
      assertThat(all(files.getInputStream())).contains("2 ->").doesNotContain("ours");
    }
    Process signals = Spawn.start(new ProcessBuilder("grep", "SigBlk", "/proc/self/status"));
    assertThat(all(signals.getInputStream())).matches("SigBlk:\\s0+\n");
  }

  @Test
  void bothOutputsAreAppendedToOneFile() throws Exception {
    Path log = Files.writeString(directory.resolve("log"), "before\n");
    ProcessBuilder program = shell("echo out; echo error >&2").redirectErrorStream(true);

    Spawn.start(program.redirectOutput(Redirect.appendTo(log.toFile()))).waitFor();

    assertThat(log).hasContent("before\nout\nerror\n");
  }

  @Test
  void exitCodesAreKnownThoughTheEndOfChildrenWasIgnored() throws Exception {
    assumeSpawning();
    SystemCall signal = SystemCall.of("signal", JAVA_INT, ADDRESS);
    int sigchld = 17;
    signal.call(sigchld, MemorySegment.ofAddress(1)); // SIG_IGN
    try {
      assertThat(Spawn.start(shell("exit 7")).waitFor()).isEqualTo(7);
    } finally {
      signal.call(sigchld, MemorySegment.NULL);
    }
  }

  @Test
  void exitCodeIdentifiesTheSignal() throws Exception {
    Process process = Spawn.start(new ProcessBuilder("sleep", "600"));

    assertThat(process.isAlive()).isTrue();
    assertThat(process.destroyForcibly().waitFor()).isEqualTo(128 + 9);
  }

  @Test
  void failedStartNamesTheFileAndLeaksNoPipe() throws IOException {
    ProcessBuilder program =
        shell("true").redirectOutput(directory.resolve("missing/log").toFile());
    long before = openFiles();

    for (int i = 0; i < 50; i++) {
      assertThatThrownBy(() -> Spawn.start(program)).hasStackTraceContaining("missing/log");
    }

    assertThat(openFiles()).isLessThan(before + 25);
  }

  private static long openFiles() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
      return files.count();
    }
  }
}
