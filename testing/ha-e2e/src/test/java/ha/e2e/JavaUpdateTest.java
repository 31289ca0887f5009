package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The system's Java is updated under a daemon that runs from it. */
@Slow
class JavaUpdateTest {
  @TempDir private Path directory;

  /** The spawn helper of another Java version rejects the call and exits with 1. */
  @Test
  void programsStillStartAfterAJavaUpdate() throws IOException, InterruptedException {
    Path helper = Files.createDirectory(directory.resolve("lib")).resolve("jspawnhelper");
    Path java = Path.of(System.getProperty("java.home"));
    Path modules = helper.resolveSibling("modules");
    Files.createSymbolicLink(modules, java.resolve("lib/modules"));
    Files.writeString(helper, "#!/bin/sh\nexit 1\n");
    Files.setPosixFilePermissions(helper, PosixFilePermissions.fromString("rwxr-xr-x"));

    List<String> command = new ArrayList<>();
    command.add(java.resolve("bin/java").toString());
    command.addAll(DaemonProgram.FLAGS);
    command.add("-Djava.home=" + directory);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), getClass().getName()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(process.inputReader().lines()).containsExactly("started");
    assertThat(process.waitFor()).isZero();
    Files.delete(modules);
  }

  /** Starts a program, as an agent would. */
  public static void main(String[] args) throws IOException {
    System.out.println(new ProcessBuilder("echo", "started").start().inputReader().readLine());
  }
}
