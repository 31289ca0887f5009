package ha.cli.input;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.model.Shell;
import ha.model.message.Fix;
import ha.model.system.TextFile;
import ha.pacemaker.cib.FileFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A file from the command line, or standard input for {@code -}. Decompressed if necessary. */
public final class InputFile {
  private static final int MEBIBYTE = 1 << 20;

  /** A small compressed file must not take long, or much memory, to be refused. */
  private static final int MAX_DECOMPRESSED_MIB = 64;

  private final String label;
  private final byte[] content;

  private InputFile(String label, byte[] content) {
    this.label = label;
    this.content = content;
  }

  /**
   * Reads the file.
   *
   * @param expected describes the expected content, for messages
   * @param most the maximum uncompressed size in MiB
   * @param formats the accepted formats; an unrecognized format is also accepted
   * @throws CommandFailure if it cannot be read, is too large, or has another format
   */
  public static InputFile read(
      String name, String expected, int most, Context context, FileFormat... formats) {
    byte[] content;
    try {
      content = content(name, most * MEBIBYTE + 1, context);
    } catch (NoSuchFileException e) {
      throw unusable(name, "there is no such file", expected + ", or - for standard input");
    } catch (IOException e) {
      throw unusable(name, "the file cannot be read: " + e.getMessage(), expected);
    }
    if (content.length > most * MEBIBYTE) {
      throw unusable(name, "the file is larger than " + most + " MiB", expected);
    }
    FileFormat.of(content)
        .filter(format -> !List.of(formats).contains(format))
        .ifPresent(format -> {
          throw new CommandFailure(
              ApiError.of(
                      Kind.INVALID,
                      CommandError.INVALID_INPUT_FILE,
                      "this is " + format.description(),
                      Fix.advice(format.command(name.equals("-") ? name : Shell.word(name))))
                  .at(label(name), expected));
        });
    return new InputFile(label(name), content);
  }

  private static byte[] content(String name, int enough, Context context) throws IOException {
    boolean input = name.equals("-");
    try (InputStream in = input ? context.in() : Files.newInputStream(Path.of(name))) {
      byte[] content = in.readNBytes(enough);
      Optional<Compression> packing = Compression.of(content);
      if (packing.isEmpty() || content.length >= enough) {
        return content;
      }
      int maximum = MAX_DECOMPRESSED_MIB * MEBIBYTE;
      byte[] unpacked = packing.get().unpack(content, Math.min(enough, maximum + 1), context);
      if (unpacked.length > maximum) {
        throw new CommandFailure(
            ApiError.of(
                    Kind.USAGE,
                    CommandError.INVALID_INPUT_FILE,
                    "the file decompresses to more than " + MAX_DECOMPRESSED_MIB + " MiB",
                    Fix.advice("decompress it first, and specify the decompressed file"))
                .at(label(name), ""));
      }
      return unpacked;
    }
  }

  private static CommandFailure unusable(String name, String why, String expected) {
    return new CommandFailure(
        ApiError.of(
                Kind.USAGE, CommandError.INVALID_INPUT_FILE, why, Fix.advice("choose another file"))
            .at(label(name), expected));
  }

  private static String label(String name) {
    return name.equals("-") ? "<stdin>" : name;
  }

  /** For positions: the path as named, or {@code <stdin>}. */
  public String label() {
    return label;
  }

  public byte[] content() {
    return content;
  }

  public String text() {
    return TextFile.readAny(content);
  }
}
