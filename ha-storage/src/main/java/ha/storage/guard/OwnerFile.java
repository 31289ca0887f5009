package ha.storage.guard;

import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A configuration file that belongs to the server's owner. An edit keeps its other bytes, its
 * permissions and a symbolic link to it.
 */
record OwnerFile(Path path) {
  static OwnerFile at(Path root, String path) {
    return new OwnerFile(root.resolve(path.substring(1)));
  }

  /** Empty if the file does not exist. */
  String read() throws IOException {
    return Files.notExists(path) ? "" : Files.readString(path, StandardCharsets.ISO_8859_1);
  }

  /** Writes nothing if the text is unchanged. */
  void replace(String text) throws IOException {
    if (text.equals(read())) {
      return;
    }
    boolean exists = Files.exists(path);
    Path file = exists ? path.toRealPath() : path;
    var mode =
        exists ? Files.getPosixFilePermissions(file) : PosixFilePermissions.fromString("rw-r--r--");
    PrivateFiles.replaceForGood(file, text.getBytes(StandardCharsets.ISO_8859_1));
    Files.setPosixFilePermissions(file, mode);
  }
}
