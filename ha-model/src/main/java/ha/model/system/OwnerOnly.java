package ha.model.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Files that are written piece by piece, and have mode 0600 from their first moment. */
public final class OwnerOnly {
  private OwnerOnly() {}

  /** Opens one; the mode of one that is there already stays. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    return FileChannel.open(file, Set.of(options), mode);
  }
}
