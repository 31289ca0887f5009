package ha.model.backup;

import ha.model.NfsShare;
import ha.model.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The location of a restic repository, in restic's syntax or as an NFS share. It cannot contain a
 * password.
 */
public record RepositoryAddress(String text) {
  public static final String EXPECTED =
      "/DIRECTORY, nfs:HOST:/SHARE, sftp:USER@HOST:/PATH, sftp://USER@HOST:PORT//PATH or"
          + " s3:https://HOST/BUCKET, without a password";

  private static final String NFS_PREFIX = "nfs:";

  /** A share may also have a fence disk and other files. */
  private static final String NFS_DIRECTORY = "ha-backups";

  private static final String PATH = "[\\w.+@=~/-]+";
  private static final String HOST = "[A-Za-z0-9][\\w.-]*";
  private static final String USER = "(?:(?<user>\\w[\\w.-]*)@)?";
  private static final String URL_HOST =
      "(?<host>" + HOST + "|\\[[0-9A-Fa-f:]+])(?::(?<port>[0-9]{1,5}))?";
  private static final Pattern DIRECTORY = Pattern.compile("/" + PATH);
  private static final Pattern SFTP =
      Pattern.compile("sftp:" + USER + "(?<host>" + HOST + ")(?<port>):" + PATH);
  private static final Pattern SFTP_URL = Pattern.compile("sftp://" + USER + URL_HOST + "/" + PATH);
  private static final Pattern S3 =
      Pattern.compile("s3:(?:https?://)?" + URL_HOST + "/[A-Za-z0-9]" + PATH);

  /** The kinds of storage. */
  public enum RepositoryType {
    DIRECTORY,
    NFS,
    SFTP,
    S3
  }

  /** The files with the secrets of a repository. Each server has a copy. */
  public enum CredentialFile {
    PASSWORD("password"),
    S3_KEY_ID("s3-key-id"),
    S3_SECRET_KEY("s3-secret-key"),
    SSH_KEY("ssh-key"),
    KNOWN_HOSTS("known-hosts");

    private final String fileName;

    CredentialFile(String fileName) {
      this.fileName = fileName;
    }

    public String fileName() {
      return fileName;
    }
  }

  /** The login of an SFTP repository. */
  public record SshLogin(Optional<String> user, String host, Optional<String> port) {}

  /** Empty if the text is not one of the {@link #EXPECTED} forms. */
  public static Optional<RepositoryAddress> parse(String text) {
    boolean valid =
        text.length() <= 1000
            && (new RepositoryAddress(text).share().isPresent()
                || Stream.of(DIRECTORY, SFTP, SFTP_URL, S3)
                    .anyMatch(p -> p.matcher(text).matches()));
    return valid ? Optional.of(new RepositoryAddress(text)) : Optional.empty();
  }

  public static RepositoryAddress on(NfsShare share) {
    return new RepositoryAddress(NFS_PREFIX + share);
  }

  /** The share that each server mounts itself. */
  public Optional<NfsShare> share() {
    return text.startsWith(NFS_PREFIX)
        ? NfsShare.parse(text.substring(NFS_PREFIX.length()))
        : Optional.empty();
  }

  /** The repository's directory on a server; empty if restic connects to the storage itself. */
  public Optional<String> directory() {
    return type() == RepositoryType.DIRECTORY
        ? Optional.of(text)
        : share().map(share -> share.backupMountPoint() + "/" + NFS_DIRECTORY);
  }

  /** The value of restic's option {@code --repo}. */
  public String forRestic() {
    return directory().orElse(text);
  }

  public RepositoryType type() {
    if (text.startsWith(NFS_PREFIX)) {
      return RepositoryType.NFS;
    }
    return text.startsWith("sftp:")
        ? RepositoryType.SFTP
        : text.startsWith("s3:") ? RepositoryType.S3 : RepositoryType.DIRECTORY;
  }

  public Optional<SshLogin> sshLogin() {
    return Stream.of(SFTP, SFTP_URL)
        .map(form -> form.matcher(text))
        .filter(Matcher::matches)
        .findFirst()
        .map(found ->
            new SshLogin(
                Optional.ofNullable(found.group("user")),
                found.group("host").replaceAll("[\\[\\]]", ""),
                Optional.ofNullable(found.group("port")).filter(port -> !port.isEmpty())));
  }

  /**
   * The directory of the {@link CredentialFile}s, relative to the node's configuration. It depends
   * on the address, so a configuration change cannot send the credentials to another server, and a
   * rollback of the configuration finds the earlier ones.
   */
  public String credentialDirectory() {
    return "secrets/backup-" + Sha256.hex(text).substring(0, 12);
  }

  /** The relative paths of all credential files. Not every file exists. */
  public List<String> credentialFiles() {
    return Stream.of(CredentialFile.values())
        .map(file -> credentialDirectory() + "/" + file.fileName())
        .toList();
  }

  @Override
  public String toString() {
    return text;
  }
}
