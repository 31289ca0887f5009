package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.ProcFs;
import ha.core.controller.state.HostProblem;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DescriptorCheckTest {
  /** Uses up the file descriptors of a separate JVM. */
  static final class Exhaustion {
    private Exhaustion() {}

    public static void main(String[] arguments) throws IOException {
      DescriptorCheck check = new DescriptorCheck();
      // Classes in a directory cannot be loaded later without a descriptor.
      var _ = new HostProblem("", "", StateDiskCheck.reason(new IOException()));
      var _ = ProcFs.system().alive();
      var _ = ProcFs.system().find(Integer.MAX_VALUE);
      var _ = new ProcFs.Found.Unreadable("");
      report(check);
      List<FileInputStream> leak = new ArrayList<>();
      try {
        while (true) {
          leak.add(new FileInputStream("/dev/null"));
        }
      } catch (IOException e) {
        leak.removeLast().close();
      }
      try {
        System.out.println("processes: " + ProcFs.system().alive());
      } catch (IOException e) {
        System.out.println("processes are unknown");
      }
      leak.add(new FileInputStream("/dev/null"));
      report(check);
      for (int i = 0; i < 20; i++) {
        leak.add(new FileInputStream("/dev/null"));
      }
      report(check);
      for (FileInputStream each : leak) {
        each.close();
      }
      report(check);
    }

    private static void report(DescriptorCheck check) {
      System.out.println(check.run().map(HostProblem::text).orElse("fine"));
    }
  }

  @Test
  void exhaustionIsReportedAndReleasesTheReserve() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder program =
        new ProcessBuilder(
            "/bin/sh",
            "-c",
            "ulimit -n 512 && exec \"$@\"",
            "sh",
            java,
            // The JVM's own threads must not open files, such as those of its cgroup, meanwhile.
            "-Xint",
            "-XX:+UseSerialGC",
            "-XX:-UseContainerSupport",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path"),
            Exhaustion.class.getName());
    program.environment().put("LC_ALL", "C");
    Process process = program.redirectError(ProcessBuilder.Redirect.DISCARD).start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
        .containsExactly(
            "fine",
            "processes are unknown",
            "the daemon is running out of file descriptors: Too many open files",
            "the daemon is running out of file descriptors: it uses nearly all of the 512 file"
                + " descriptors that it is allowed to open",
            "fine");
    assertThat(process.waitFor()).isZero();
  }
}
