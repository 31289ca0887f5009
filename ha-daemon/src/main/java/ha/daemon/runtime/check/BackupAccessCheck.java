package ha.daemon.runtime.check;

import ha.backup.restic.ResticException;
import ha.backup.restic.ResticRepositories;
import ha.core.controller.state.HostProblem;
import ha.model.backup.BackupSettings;
import ha.model.backup.RepositoryAddress;
import ha.model.definition.Definitions;
import java.io.IOException;
import java.util.Optional;

/**
 * Opens the backup repository. A server without VMs would otherwise not use it until a failover.
 */
record BackupAccessCheck(ResticRepositories repositories) implements ReadinessCheck {
  @Override
  public Optional<String> inputs(CheckedServer server) {
    return repository(server)
        .map(address ->
            address
                + server.fingerprint(
                    "restic",
                    repositories.credentials(address).toAbsolutePath() + "/*",
                    address.type() == RepositoryAddress.RepositoryType.DIRECTORY
                        ? address + "/config"
                        : "/etc/{hosts,resolv.conf}"));
  }

  @Override
  public Optional<HostProblem> whileBlocked() {
    return CheckedServer.problem(
        "backups and restores cannot run: the file system of the repository does not respond",
        "check the backup server, the network and the mount");
  }

  private static Optional<RepositoryAddress> repository(CheckedServer server) {
    return server
        .state()
        .definitions()
        .flatMap(Definitions::backup)
        .map(BackupSettings::repository);
  }

  @Override
  public Optional<HostProblem> run(CheckedServer server) throws IOException, InterruptedException {
    Optional<RepositoryAddress> address = repository(server);
    try {
      if (address.isPresent()) {
        var _ = repositories.open(address.get()).id(CheckedServer.TIMEOUT);
      }
      return Optional.empty();
    } catch (ResticException e) {
      return CheckedServer.problem(
          "backups and restores cannot run: " + e.getMessage(),
          "fix the cause, and test it on that node with: hactl vm backup list");
    }
  }
}
