package ha.cli.command.support;

import ha.api.ApiError.Kind;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** Reads secrets, which are never arguments (S12). */
public final class SecretInput {
  private static final int MAX_FILE_BYTES = 4096;

  private SecretInput() {}

  /** Asks on the terminal without an echo. */
  public static String prompt(Context context, String prompt) {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .map(console -> Objects.requireNonNullElse(console.readPassword("%s", prompt), new char[0]))
        .map(typed -> new String(typed).strip())
        .orElseGet(() -> context.ask(prompt));
  }

  /** The only line of a file, without the white space around it, which restic also ignores. */
  public static String line(Context context, Path file) {
    String text = read(context, file).strip();
    if (text.lines().count() != 1) {
      throw unreadable(file, "it must contain exactly one line, with the password or key");
    }
    return text;
  }

  /** The text of a small file, or of standard input for {@code -}. */
  public static String read(Context context, Path file) {
    try (InputStream in = file.toString().equals("-") ? context.in() : Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
      if (bytes.length > MAX_FILE_BYTES) {
        throw unreadable(file, "it is longer than " + MAX_FILE_BYTES + " bytes");
      }
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw unreadable(file, "it is not UTF-8 text");
    } catch (IOException e) {
      throw unreadable(file, Files.exists(file) ? "it is not readable" : "it does not exist");
    }
  }

  private static CommandFailure unreadable(Path file, String why) {
    String name = file.toString().equals("-") ? "standard input" : file.toString();
    return new CommandFailure(
        Kind.USAGE, CommandError.INVALID_INPUT_FILE, "cannot use " + name + ": " + why);
  }
}
