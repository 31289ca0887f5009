package ha.cli.command.vm;

import ha.cli.Context;
import ha.cli.command.support.SecretInput;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.RepositoryAddress.CredentialFile;
import ha.model.backup.RepositoryAddress.RepositoryType;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the secrets of a backup repository. No secret is an argument (S12). */
final class BackupCredentialOptions {
  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File with the repository's password, or - for standard input. Default: the stored"
              + " password, or a prompt.")
  private @Nullable Path passwordFile;

  @Option(
      names = "--ssh-key",
      paramLabel = "FILE",
      description =
          "Private key without a passphrase for SFTP. It is copied to all servers. Default: root's"
              + " own keys.")
  private @Nullable Path sshKey;

  @Option(names = "--s3-key-id", paramLabel = "ID", description = "Access key ID for S3.")
  private @Nullable String s3KeyId;

  @Option(
      names = "--s3-secret-file",
      paramLabel = "FILE",
      description = "File with the secret key for S3. Default: the stored key, or a prompt.")
  private @Nullable Path s3SecretFile;

  /** The credentials that the options name, by their file names. */
  SortedMap<String, String> given(Context context) {
    SortedMap<String, String> files = new TreeMap<>();
    if (passwordFile != null) {
      files.put(CredentialFile.PASSWORD.fileName(), SecretInput.line(context, passwordFile));
    }
    if (sshKey != null) {
      // OpenSSH cannot load a key with the line ends of Windows.
      files.put(
          CredentialFile.SSH_KEY.fileName(),
          SecretInput.read(context, sshKey).replace("\r\n", "\n"));
    }
    if (s3KeyId != null) {
      files.put(CredentialFile.S3_KEY_ID.fileName(), s3KeyId);
    }
    if (s3SecretFile != null) {
      files.put(CredentialFile.S3_SECRET_KEY.fileName(), SecretInput.line(context, s3SecretFile));
    }
    return files;
  }

  /** Asks for the credentials that {@code files} lacks. */
  static void complete(Context context, RepositoryAddress address, Map<String, String> files) {
    files.computeIfAbsent(
        CredentialFile.PASSWORD.fileName(),
        _ -> SecretInput.prompt(context, "Password of the repository: "));
    if (address.type() == RepositoryType.S3) {
      files.computeIfAbsent(
          CredentialFile.S3_KEY_ID.fileName(), _ -> context.ask("S3 access key ID: "));
      files.computeIfAbsent(
          CredentialFile.S3_SECRET_KEY.fileName(),
          _ -> SecretInput.prompt(context, "S3 secret key: "));
    }
  }
}
