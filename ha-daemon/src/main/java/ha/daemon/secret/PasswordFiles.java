package ha.daemon.secret;

import ha.model.definition.FenceDeviceDefinition;
import ha.model.system.PrivateFiles;
import ha.model.system.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The file with a fence device's password, and beside it the next one until that is known to work.
 *
 * @param parameter that names the file in the definition
 */
record PasswordFiles(String parameter, Path file, Path next) {
  private static final List<String> PARAMETERS = List.of("password-file", "passwd-file");

  /**
   * Those of a device, if it has a password.
   *
   * @param directory that relative names start from
   */
  static Optional<PasswordFiles> of(FenceDeviceDefinition device, Path directory) {
    for (String parameter : PARAMETERS) {
      String name = device.parameters().get(parameter);
      if (name != null) {
        Path file = directory.resolve(name).normalize();
        return Optional.of(
            new PasswordFiles(parameter, file, file.resolveSibling(file.getFileName() + ".next")));
      }
    }
    return Optional.empty();
  }

  /** The same device with the next password. */
  FenceDeviceDefinition withNext(FenceDeviceDefinition device) {
    TreeMap<String, String> parameters = new TreeMap<>(device.parameters());
    parameters.put(parameter, next.toString());
    return new FenceDeviceDefinition(device.id(), device.agent(), parameters, device.position());
  }

  boolean isChanging() {
    return Files.exists(next);
  }

  /**
   * Keeps the next password.
   *
   * @throws SecretFile.Unusable if it would be read as another one, or is too long
   */
  void propose(byte[] password) throws IOException, SecretFile.Unusable {
    PrivateFiles.replaceForGood(next, password);
    try {
      if (!Arrays.equals(password, SecretFile.read(next))) {
        throw new SecretFile.Unusable(
            "a password must be a single line without trailing white space");
      }
    } catch (SecretFile.Unusable e) {
      drop();
      throw e;
    }
  }

  /** Replaces the password by the next one, if that has not been done. */
  void take() throws IOException {
    if (isChanging()) {
      try {
        PrivateFiles.moveForGood(next, Files.exists(file) ? file.toRealPath() : file);
      } catch (NoSuchFileException e) {
        if (isChanging()) {
          throw e;
        } // Else another node did it, which shares the file.
      }
    }
  }

  void drop() throws IOException {
    PrivateFiles.deleteForGood(next);
  }
}
