package ha.cli.input;

import ha.cli.Context;
import ha.pacemaker.cib.FileFormat;

/** A file that holds a configuration of Pacemaker, however it is written. */
public final class CibFile {
  private static final int LARGEST_MIB = 512;

  private CibFile() {}

  /**
   * Reads it.
   *
   * @throws ha.cli.CommandFailure if it cannot be read, or is something else
   */
  public static InputFile read(String name, Context context) {
    return InputFile.read(
        name,
        "what cibadmin --query prints",
        LARGEST_MIB,
        context,
        FileFormat.CIB,
        FileFormat.CRM_SHELL);
  }
}
