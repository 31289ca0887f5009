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
 * Writes executable scripts. Linux refuses to run a file that is open for writing ("Text file busy"
 * in execve(2)), and a child that another thread is spawning briefly inherits all our descriptors.
 * This process therefore never opens the executable file, and lets {@code cp} write it.
 */
public final class ProgramFiles {
  private ProgramFiles() {}

  /**
   * Creates or atomically replaces a script, which may be running. With concurrent writers in any
   * processes, the last one wins.
   *
   * @param mode the permissions, such as {@code rwxr-xr-x}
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
