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
 * A fence device's password file, and the file for a pending password that is not verified yet.
 *
 * @param parameter the device parameter that names the file
 */
record PasswordFiles(String parameter, Path file, Path next) {
  private static final List<String> PARAMETERS = List.of("password-file", "passwd-file");

  /**
   * Empty if the device has no password file.
   *
   * @param directory the base of relative file names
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
   * Stores the pending password.
   *
   * @throws SecretFile.Unusable if it is too long or would not be read back unchanged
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
        } // Another node that shares the file has already moved it.
      }
    }
  }

  void drop() throws IOException {
    PrivateFiles.deleteForGood(next);
  }
}
