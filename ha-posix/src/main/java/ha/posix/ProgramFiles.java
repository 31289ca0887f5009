package ha.posix;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;

/**
 * Scripts that are written in order to be run. Linux runs no file that anybody has open for writing
 * ("Text file busy", execve(2)), and a program that another thread is just starting has all our
 * open files for a moment. So this process never opens the one that is run: {@code cp} does.
 */
public final class ProgramFiles {
  private ProgramFiles() {}

  /**
   * Writes a script, or replaces one that may be running; it can be run at every moment from now
   * on. Of several who write it at once, in any process, the last one counts.
   *
   * @param mode as {@code ls} shows it: {@code rwxr-xr-x}
   */
  public static Path write(Path file, String mode, String text) throws IOException {
    String mine = "." + UUID.randomUUID();
    Path source = file.resolveSibling(mine + ".text");
    Path fresh = file.resolveSibling(mine + ".new");
    try {
      copy(Files.writeString(source, text), fresh);
      Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString(mode));
      return Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(source);
      Files.deleteIfExists(fresh);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    ProcessBuilder command = new ProcessBuilder("/bin/cp", "--", from.toString(), to.toString());
    Process cp = Spawn.start(command.redirectErrorStream(true));
    try (InputStream output = cp.getInputStream()) {
      cp.getOutputStream().close();
      String said = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
      if (cp.waitFor() != 0) {
        throw new IOException("cannot write " + to + ": " + said);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while writing " + to);
    }
  }
}
