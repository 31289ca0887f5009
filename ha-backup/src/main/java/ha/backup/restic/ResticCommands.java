package ha.backup.restic;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.backup.restic.ResticException.ResticFailure;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.RepositoryAddress.CredentialFile;
import ha.model.backup.RepositoryAddress.RepositoryType;
import ha.model.backup.RepositoryAddress.SshLogin;
import ha.model.system.PrivateFiles;
import ha.model.system.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Builds restic's command lines. No secret is an argument (safety rule S12). */
record ResticCommands(RepositoryAddress address, Path credentials, Path work) {
  static final List<String> LIST_SNAPSHOTS = List.of("--no-lock", "snapshots", "--json");

  /** The program runs in {@code directory}. */
  Command command(List<String> arguments, Path directory) throws IOException {
    return command(this, arguments, directory);
  }

  /** A command that reads this repository and writes to {@code target}, which is a directory. */
  Command into(ResticCommands target, List<String> arguments) throws IOException {
    List<String> words = new ArrayList<>(arguments);
    words.add("--from-repo=" + address.forRestic());
    words.add("--from-password-file=" + file(CredentialFile.PASSWORD));
    return command(target, words, work);
  }

  private Command command(ResticCommands main, List<String> arguments, Path directory)
      throws IOException {
    var _ = secret(CredentialFile.PASSWORD);
    PrivateFiles.makeDirectory(work.resolve("tmp"));
    List<String> words = new ArrayList<>(List.of("restic"));
    words.add("--repo=" + main.address.forRestic());
    words.add("--password-file=" + main.file(CredentialFile.PASSWORD));
    // A cache would hide damaged files until a new server needs them. Only the list uses one.
    words.add(
        arguments.equals(LIST_SNAPSHOTS) ? "--cache-dir=" + work.resolve("cache") : "--no-cache");
    // restic parses the value of this option as a CSV record.
    address
        .sshLogin()
        .ifPresent(login -> words.add("--option=\"sftp.command=" + ssh(login) + "\""));
    words.addAll(arguments);
    SortedMap<String, String> environment = Tools.environment();
    environment.put("TMPDIR", work.resolve("tmp").toString());
    if (address.type() == RepositoryType.S3) {
      // Without both keys, restic would request credentials from a cloud's metadata service.
      environment.put("AWS_ACCESS_KEY_ID", secret(CredentialFile.S3_KEY_ID));
      environment.put("AWS_SECRET_ACCESS_KEY", secret(CredentialFile.S3_SECRET_KEY));
    }
    return new Command(words, environment, Optional.of(directory), true);
  }

  /** Logs in to the SFTP server as restic does, and exits. */
  Optional<Command> sshTest() {
    return address.sshLogin().map(login -> Tools.command("sh", "-c", "exec " + ssh(login)));
  }

  /** The host key is recorded at the first connection, which the setup makes. */
  private String ssh(SshLogin login) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "ssh -o BatchMode=yes -o ConnectTimeout=15 -o LogLevel=ERROR",
                "-o ServerAliveInterval=15 -o ServerAliveCountMax=8",
                "-o StrictHostKeyChecking=accept-new",
                "-o 'UserKnownHostsFile=" + file(CredentialFile.KNOWN_HOSTS) + "'"));
    if (Files.exists(file(CredentialFile.SSH_KEY))) {
      words.add("-o IdentitiesOnly=yes -i '" + file(CredentialFile.SSH_KEY) + "'");
    }
    login.user().ifPresent(user -> words.add("-l " + user));
    login.port().ifPresent(port -> words.add("-p " + port));
    words.add("-s " + login.host() + " sftp");
    return String.join(" ", words);
  }

  private Path file(CredentialFile file) {
    return credentials.resolve(file.fileName());
  }

  private String secret(CredentialFile file) throws ResticException {
    try {
      return new String(SecretFile.read(file(file)), StandardCharsets.UTF_8);
    } catch (SecretFile.Unusable e) {
      throw new ResticException(
          ResticFailure.NO_CREDENTIALS,
          "this node lacks the credentials of the repository %s (%s); run 'hactl vm backup setup'"
              .formatted(address, e.getMessage()));
    }
  }
}
