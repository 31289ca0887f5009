package ha.backup.restic;

import ha.api.backup.BackupError;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.RepositoryAddress.RepositoryType;
import ha.model.message.CodedException;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A failed access to a repository. The message has the cause and a remedy, and no secret. */
public final class ResticException extends IOException implements CodedException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_DETAIL = 400;
  private static final int EXIT_SIGKILL = 137;

  /**
   * A bad sector, or a wrong checksum in ZFS or Btrfs. If the server were unreachable, restic's
   * retries would also fail to open the file.
   */
  private static final Pattern UNREADABLE_FILE =
      Pattern.compile("read \\S+/data/\\w\\w/\\w{64}: input/output error");

  /** The causes, with the messages by which restic, ssh and the S3 client report them. */
  public enum ResticFailure {
    NOT_INSTALLED("^setsid: .*restic"),
    WRONG_PASSWORD("wrong password or no key found"),
    LOCKED("repository is already locked"),
    FULL("no space left|quota exceeded|storage ?full|minimum free (disk|drive)"),
    HOST_KEY_CHANGED("host key verification failed"),
    ACCESS_DENIED(
        "permission denied|access denied|read-only file system|access key id you provided"
            + "|signature we calculated"),
    UNREACHABLE(
        "connection (refused|timed out|reset|closed|lost)|no route to host|network is unreachable"
            + "|could not resolve|no such host|i/o timeout|not responding|host is down"
            + "|input/output error|stale (nfs )?file handle|unable to start the sftp session"),
    NO_REPOSITORY(
        "repository does not exist|bucket does not exist"
            + "|unable to open config file: .*(no such file|does not exist)"),
    /** The node lacks the password or the S3 keys. */
    NO_CREDENTIALS(""),
    /** A file of the repository is missing, or the data has the wrong size or checksum. */
    DAMAGED(
        "pack \\w+: (does not exist|unexpected file size)|not found in (index|repository)|packs"
            + " from index missing|ciphertext verification failed|invalid data returned|repository"
            + " contains errors"),
    OTHER("");

    private final String signs;

    ResticFailure(String signs) {
      this.signs = signs;
    }

    Stream<String> matching(List<String> lines) {
      return signs.isEmpty()
          ? Stream.empty()
          : lines.stream().filter(Pattern.compile(signs, Pattern.CASE_INSENSITIVE).asPredicate());
    }
  }

  private final ResticFailure failure;
  private final boolean whileLocking;

  public ResticException(ResticFailure failure, String message) {
    this(failure, message, false);
  }

  private ResticException(ResticFailure failure, String message, boolean whileLocking) {
    super(message);
    this.failure = failure;
    this.whileLocking = whileLocking;
  }

  public ResticFailure failure() {
    return failure;
  }

  /** The message without its last part, the remedy, which applies only to a cluster. */
  public String withoutRemedy() {
    String text = String.valueOf(getMessage());
    int end = text.lastIndexOf("; ");
    return failure == ResticFailure.OTHER || end < 0 ? text : text.substring(0, end);
  }

  @Override
  public BackupError error() {
    return switch (failure) {
      case WRONG_PASSWORD -> BackupError.BACKUP_PASSWORD_WRONG;
      case NO_CREDENTIALS -> BackupError.BACKUP_CREDENTIALS_MISSING;
      case NO_REPOSITORY -> BackupError.BACKUP_REPOSITORY_MISSING;
      case UNREACHABLE -> BackupError.BACKUP_REPOSITORY_UNREACHABLE;
      case FULL -> BackupError.BACKUP_REPOSITORY_FULL;
      case DAMAGED -> BackupError.BACKUP_REPAIR_NEEDED;
      case NOT_INSTALLED, LOCKED, HOST_KEY_CHANGED, ACCESS_DENIED, OTHER ->
          BackupError.BACKUP_REPOSITORY_UNUSABLE;
    };
  }

  /** True if restic could not create its lock file, and therefore did nothing. */
  boolean whileLocking() {
    return whileLocking;
  }

  /**
   * Classifies restic's error output. Version 0.14 has only one exit code for all errors.
   *
   * @param ending how the program ended, for output that shows no known cause
   */
  static ResticException of(
      RepositoryAddress repository, String errors, ResticFailure otherwise, String ending) {
    List<String> lines = errors.lines().map(String::strip).filter(l -> !l.isEmpty()).toList();
    boolean locking = errors.contains("unable to create lock") || errors.contains("Save(<lock/");
    List<String> ioErrors = ResticFailure.UNREACHABLE.matching(lines).toList();
    if (!ioErrors.isEmpty() && ioErrors.stream().allMatch(UNREADABLE_FILE.asPredicate())) {
      return new ResticException(
          ResticFailure.DAMAGED, text(ResticFailure.DAMAGED, repository, ioErrors.getLast()));
    }
    for (ResticFailure failure : ResticFailure.values()) {
      List<String> found = failure.matching(lines).toList();
      if (!found.isEmpty()) {
        return new ResticException(failure, text(failure, repository, found.getFirst()), locking);
      }
    }
    String detail =
        lines.stream()
            .filter(line -> line.contains("Fatal:"))
            .findFirst()
            .or(() -> lines.stream().findFirst())
            .map(line -> ending + ": " + line)
            .orElse(ending);
    return new ResticException(otherwise, text(otherwise, repository, detail), locking);
  }

  /** The error output of a killed process has only the errors that restic has retried. */
  static ResticException killed(RepositoryAddress repository, int exitCode) {
    return new ResticException(
        ResticFailure.OTHER,
        "restic was killed by a signal (exit code %d) while it used the repository %s; %s, and then retry"
            .formatted(
                exitCode,
                repository,
                exitCode == EXIT_SIGKILL
                    ? "the node may have run out of memory, so check 'journalctl -k'"
                    : "check whether a user or a script has stopped it"));
  }

  private static String text(ResticFailure failure, RepositoryAddress repository, String detail) {
    String name = "the repository " + repository;
    String why = " (" + detail.substring(0, Math.min(MAX_DETAIL, detail.length())) + ")";
    String setup = "run 'hactl vm backup setup'";
    return switch (failure) {
      case NOT_INSTALLED -> "restic is not installed; install the package restic on each server";
      case WRONG_PASSWORD ->
          "the password of " + name + " is wrong; " + setup + " with the correct password";
      case LOCKED ->
          name + " is locked" + why + "; retry when the other restic process has finished";
      case FULL ->
          name
              + " is full"
              + why
              + "; add space, or keep fewer backups and run 'hactl vm backup prune'";
      case HOST_KEY_CHANGED ->
          "the SSH host key of "
              + name
              + " has changed; if that is expected, run 'hactl vm backup setup --new-host-key'";
      case ACCESS_DENIED ->
          "access to "
              + name
              + " was denied"
              + why
              + (repository.directory().isPresent()
                  ? "; check the owner of its files. A NAS may map root to another user"
                  : "; check the keys and the permissions");
      case UNREACHABLE -> name + " is unreachable" + why + "; check the server and the network";
      case NO_REPOSITORY ->
          name
              + " does not exist; "
              + (repository.type() == RepositoryType.DIRECTORY
                  ? "check that its file system is mounted on every server"
                  : "check the address, and that the server has mounted its disk");
      case DAMAGED -> name + " is damaged" + why + "; run 'hactl vm backup repair'";
      case NO_CREDENTIALS, OTHER -> "restic failed on " + name + why;
    };
  }
}
