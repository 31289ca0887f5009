package ha.vm.ssh;

import ha.model.Sha256;
import ha.storage.host.StorageHost;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The files of one node that decide whether a login from it or to it works. */
final class SshFiles {
  /** The node attribute with the {@link #digest}. */
  static final String ATTRIBUTE = "#ssh-files";

  private SshFiles() {}

  /**
   * Changes with the files, and when sshd starts or stops. Reads no private key, and runs no
   * program.
   */
  static String digest(StorageHost host) throws InterruptedException {
    StringBuilder all = new StringBuilder();
    try {
      for (String directory :
          List.of(
              MigrationKeys.SSH_DIRECTORY,
              "/etc/ssh/",
              "/etc/ssh/ssh_config.d/",
              "/etc/ssh/sshd_config.d/")) {
        for (String name : new TreeSet<>(host.list(directory))) {
          all.append(name);
          if (Stream.of(".pub", ".conf", "config", "known_hosts", "authorized_keys")
              .anyMatch(name::endsWith)) {
            all.append(host.read(directory + name));
          }
        }
      }
      all.append(host.read("/run/sshd.pid"));
    } catch (IOException e) {
      all.append(e.getMessage());
    }
    return Sha256.hex(all.toString()).substring(0, 16);
  }
}
