package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonJarsTest {
  @TempDir private Path directory;

  /** A class that is not loaded until after its JAR is replaced. */
  static final class NeededLate {
    private NeededLate() {}

    static String word() {
      return "of the version that runs";
    }
  }

  /** Another version is installed while the program runs. */
  @Test
  void classesComeFromTheVersionThatRuns() throws IOException, InterruptedException {
    Path first = jar("first.jar", DaemonJars.class, DaemonJarsTest.class);
    Path second = jar("second.jar", NeededLate.class);
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-cp",
                first + ":" + second,
                DaemonJarsTest.class.getName())
            .redirectErrorStream(true)
            .start();
    assertThat(process.inputReader().readLine()).isEqualTo("ready");

    Files.move(jar("new.jar", DaemonJars.class), second, StandardCopyOption.REPLACE_EXISTING);
    try (OutputStream input = process.getOutputStream()) {
      input.write('\n');
    }

    assertThat(process.inputReader().lines()).containsExactly(NeededLate.word());
    assertThat(process.waitFor()).isZero();
  }

  /** The program that runs meanwhile. */
  public static void main(String[] args) throws IOException {
    DaemonJars.open();
    System.out.println("ready");
    if (System.in.read() >= 0) {
      System.out.println(NeededLate.word());
    }
  }

  private Path jar(String name, Class<?>... classes) throws IOException {
    Path jar = directory.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (Class<?> type : classes) {
        String entry = type.getName().replace('.', '/') + ".class";
        out.putNextEntry(new JarEntry(entry));
        try (InputStream in = type.getResourceAsStream("/" + entry)) {
          in.transferTo(out);
        }
      }
    }
    return jar;
  }
}
