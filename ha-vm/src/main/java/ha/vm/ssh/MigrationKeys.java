package ha.vm.ssh;

import ha.model.NodeName;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The lines of root's {@code authorized_keys} with which other nodes log in for live migration.
 * Lines in any other form belong to the administrator.
 */
public record MigrationKeys(StorageHost host, String file) {
  static final String SSH_DIRECTORY = System.getProperty("user.home") + "/.ssh/";

  private static final Pattern LINE =
      Pattern.compile(
          "(?md)^restrict,pty,from=\"[^\"\\s]+\" (\\S+ \\S+) ha-migration@([\\w.-]{1,63})$");

  /**
   * Replaces the file atomically, so that a crash or a full disk cannot lock the administrator out.
   * A symbolic link, the owner, the mode and the SELinux label are kept.
   */
  private static final String DELETE_LINES =
      """
      set -e
      file=$(readlink -f "$1")
      trap 'rm -f "$file.ha-new"' EXIT
      cp -a "$file" "$file.ha-new"
      LC_ALL=C grep -avxF -e "$2" "$file" >"$file.ha-new" || [ $? = 1 ]
      sync "$file.ha-new"
      mv "$file.ha-new" "$file"
      sync "$(dirname "$file")"
      """;

  /** One line of the file. {@code key} is the key's type and data. */
  public record AuthorizedKey(NodeName node, String key, String line) {}

  public static MigrationKeys ofRoot(StorageHost host) {
    return new MigrationKeys(host, SSH_DIRECTORY + "authorized_keys");
  }

  static String line(NodeName node, String address, String key) {
    return "restrict,pty,from=\"%s\" %s ha-migration@%s".formatted(address, key, node);
  }

  public List<AuthorizedKey> list() throws IOException, InterruptedException {
    return LINE.matcher(host.read(file).orElse(""))
        .results()
        .map(
            match -> new AuthorizedKey(new NodeName(match.group(2)), match.group(1), match.group()))
        .toList();
  }

  /** Deletes the matching keys, and returns them. */
  public List<AuthorizedKey> revoke(Predicate<AuthorizedKey> which)
      throws IOException, InterruptedException {
    List<AuthorizedKey> keys = list().stream().filter(which).toList();
    deleteLines(host, file, keys.stream().map(AuthorizedKey::line).toList());
    return keys;
  }

  static void deleteLines(StorageHost host, String file, List<String> lines)
      throws IOException, InterruptedException {
    if (!lines.isEmpty()) {
      new StorageTools(host).run("sh", "-c", DELETE_LINES, "sh", file, String.join("\n", lines));
    }
  }
}
