package ha.posix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProgramFilesTest {
  private static final String SCRIPT = "#!/bin/sh\nexit 7\n";
  private static final int ROUNDS = 50;

  @TempDir private Path directory;

  private static int run(Path program) throws IOException, InterruptedException {
    return new ProcessBuilder(program.toString()).start().waitFor();
  }

  private static void atOnce(List<Callable<Integer>> jobs) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Integer> job : threads.invokeAll(jobs)) {
        assertThat(job.get()).isEqualTo(7);
      }
    }
  }

  private static Callable<Integer> often(Callable<Integer> job) {
    return () -> {
      for (int round = 1; round < ROUNDS; round++) {
        assertThat(job.call()).isEqualTo(7);
      }
      return job.call();
    };
  }

  @Test
  void runsAtOnceWhileOtherThreadsStartPrograms() throws Exception {
    Callable<Integer> writesAndRuns =
        () -> {
          Path program = Files.createTempDirectory(directory, "").resolve("program");
          return run(ProgramFiles.write(program, "rwx------", SCRIPT));
        };
    atOnce(Collections.nCopies(6, often(writesAndRuns)));
  }

  @Test
  void isReplacedWhileItIsRun() throws Exception {
    Path program = ProgramFiles.write(directory.resolve("program"), "rwx------", SCRIPT);
    Callable<Integer> replaces = often(() -> run(ProgramFiles.write(program, "rwxr-xr-x", SCRIPT)));
    atOnce(List.of(often(() -> run(program)), replaces, replaces));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(program)))
        .isEqualTo("rwxr-xr-x");
    assertThat(directory.toFile().list()).containsExactly("program");
  }

  @Test
  void failureLeavesNothingBehind() throws IOException {
    Path taken = Files.createDirectory(directory.resolve("program"));

    assertThatIOException()
        .isThrownBy(() -> ProgramFiles.write(taken, "rwx------", SCRIPT))
        .withMessageContaining(taken.toString());
    assertThat(directory.toFile().list()).containsExactly("program");
  }
}
