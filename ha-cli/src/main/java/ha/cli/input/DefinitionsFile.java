package ha.cli.input;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.model.message.Fix;
import ha.model.system.TextFile;
import ha.model.system.TextFile.NotText;
import ha.pacemaker.cib.FileFormat;

/**
 * A configuration file from the command line.
 *
 * @param label the name in source positions: the path, or {@code <stdin>} for {@code -}
 */
public record DefinitionsFile(String label, String text) {
  private static final int LARGEST_MIB = 16;

  /**
   * Reads a cluster configuration.
   *
   * @throws CommandFailure if it cannot be read, is not text, is larger than 16 MiB, or is
   *     recognized as another format
   */
  public static DefinitionsFile read(String name, Context context) {
    return read(name, context, FileFormat.DEFINITIONS);
  }

  /** As {@link #read(String, Context)}, but also accepts a node's configuration file. */
  public static DefinitionsFile readAny(String name, Context context) {
    return read(name, context, FileFormat.DEFINITIONS, FileFormat.NODE_CONFIG);
  }

  private static DefinitionsFile read(String name, Context context, FileFormat... formats) {
    InputFile file =
        InputFile.read(name, "a cluster configuration file", LARGEST_MIB, context, formats);
    try {
      return new DefinitionsFile(file.label(), TextFile.read(file.content()));
    } catch (NotText e) {
      throw new CommandFailure(
          ApiError.of(Kind.USAGE, CommandError.INVALID_INPUT_FILE, e.found, Fix.advice(NotText.FIX))
              .at(file.label(), NotText.EXPECTED));
    }
  }
}
