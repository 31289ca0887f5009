package ha.model.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Opens files for incremental writing, and creates them with mode 0600. */
public final class OwnerOnly {
  private OwnerOnly() {}

  /** Opens a file. An existing file keeps its mode. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    var mode = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    return FileChannel.open(file, Set.of(options), mode);
  }
}
