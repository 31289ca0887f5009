package ha.cli.command.config;

import ha.api.ApiError.Kind;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.model.message.Fix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/** A copy of the configuration that the user edits, in a private temporary directory. */
final class Draft {
  private final Context context;
  private final Path file;
  private final byte[] original;

  private Draft(Context context, Path file, byte[] original) {
    this.context = context;
    this.file = file;
    this.original = original;
  }

  /** The default directory is /var/tmp, because it survives a reboot, and so a fence. */
  static Draft of(String yaml, Context context) {
    Path parent = Path.of(variable(context, "TMPDIR").orElse("/var/tmp"));
    byte[] original = yaml.getBytes(StandardCharsets.UTF_8);
    try {
      // The directory has mode 0700, which also protects the editor's swap and backup files.
      Path file =
          Files.createTempDirectory(parent, "hactl-edit-").resolve("cluster.yaml").toAbsolutePath();
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      return new Draft(context, Files.write(file, original), original);
    } catch (IOException e) {
      throw new CommandFailure(
          RequestError.FILE_NOT_WRITABLE,
          "cannot create a temporary file in " + parent + ": " + e.getMessage(),
          Fix.advice("set TMPDIR to a writable directory"));
    }
  }

  Path file() {
    return file;
  }

  /** Runs the editor and waits for it. Returns true if the file was changed. */
  boolean edit() {
    Optional<String> chosen = variable(context, "VISUAL").or(() -> variable(context, "EDITOR"));
    if (chosen.isEmpty() && !context.surroundings().inputIsTerminal()) {
      throw new CommandFailure(
          Kind.USAGE,
          RequestError.EDITOR_FAILED,
          "cannot start an editor, because this command is not running in a terminal",
          Fix.advice("if you use ssh, add the ssh option -t"),
          Fix.hactl("apply", "FILE").after("in a script, use"));
    }
    String editor = chosen.orElse(Files.isExecutable(Path.of("/usr/bin/editor")) ? "editor" : "vi");
    // By convention, the variable is a shell command and may contain options.
    ProcessBuilder command =
        new ProcessBuilder("/bin/sh", "-c", editor + " \"$1\"", "sh", file.toString());
    command.environment().putAll(context.environment());
    byte[] before = content();
    try {
      int status = command.inheritIO().start().onExit().join().exitValue();
      if (status != 0) {
        throw editorFailed("the editor '" + editor + "' exited with status " + status);
      }
    } catch (IOException e) {
      throw editorFailed("cannot run the editor '" + editor + "': " + e.getMessage());
    }
    return !Arrays.equals(before, content());
  }

  private static CommandFailure editorFailed(String message) {
    return new CommandFailure(
        RequestError.EDITOR_FAILED,
        message,
        Fix.advice("to use another editor, set VISUAL or EDITOR"));
  }

  /** True if the file exists and contains changes. */
  boolean isModified() {
    return Files.exists(file) && !Arrays.equals(original, content());
  }

  /** Empty if the file cannot be read; the validation then reports why. */
  private byte[] content() {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      return new byte[0];
    }
  }

  /** Deletes the file, and its directory unless the user or the editor saved other files there. */
  void delete() {
    try {
      Files.deleteIfExists(file);
      Files.deleteIfExists(Objects.requireNonNull(file.getParent()));
    } catch (IOException e) {
      // The directory is private, and the system cleans up old temporary files.
    }
  }

  private static Optional<String> variable(Context context, String name) {
    return Optional.ofNullable(context.environment().get(name)).filter(value -> !value.isBlank());
  }
}
