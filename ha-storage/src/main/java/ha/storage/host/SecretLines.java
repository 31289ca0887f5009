package ha.storage.host;

import ha.agents.drbd.ManagedDrbdFile;
import ha.model.NodeName;
import ha.model.secret.ReplicaSecret;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The two statements of a DRBD file that authenticate the peer. They are outside the checksum, and
 * are also set in an edited file, because a replica that lacks them cannot connect.
 */
final class SecretLines {
  private static final String QUOTED = "\"(?:\\\\.|[^\"\\\\])*+\"";

  /** Each pattern also matches comments and strings, so that a search skips their content. */
  private static final String SKIPPED = "#[^\\n]*+|" + QUOTED + "|";

  private static final Pattern STATEMENT =
      Pattern.compile(
          SKIPPED
              + "((?:\\n[ \\t]*+)?\\b(?:cram-hmac-alg|shared-secret)\\s++(?:"
              + QUOTED
              + "|[^\\s;\"]++)\\s*+;)");
  private static final Pattern NET = Pattern.compile(SKIPPED + "(\\bnet\\s*+\\{)");
  private static final Pattern RESOURCE = Pattern.compile(SKIPPED + "(\\bresource\\s[^{]*+\\{)");

  private SecretLines() {}

  /** Replaces any other secret. A text without a resource is returned without one. */
  static String with(String file, ReplicaSecret secret) {
    String text =
        STATEMENT
            .matcher(file)
            .replaceAll(
                match -> match.group(1) == null ? Matcher.quoteReplacement(match.group()) : "");
    return insert(text, NET, lines(secret))
        .or(() -> insert(text, RESOURCE, "\n  net {" + lines(secret) + "\n  }"))
        .orElse(text);
  }

  /** Removes only the lines that {@link #with} has added. */
  static String without(String file) {
    return ReplicaSecret.in(file).map(secret -> file.replace(lines(secret), "")).orElse(file);
  }

  /** Gives {@code next} the secret of {@code old}. */
  static String keptFrom(String old, String next) {
    return ReplicaSecret.in(old).map(secret -> with(next, secret)).orElse(next);
  }

  /**
   * The text that replaces {@code old}. Only a replica that gets a peer gets the current secret
   * here, because {@link SecretUpdates} knows when a connected peer can follow a change.
   */
  static String replacing(Optional<String> old, String next, Optional<ReplicaSecret> current) {
    String before = old.orElse("");
    return current
        .filter(_ -> old.isEmpty() || ManagedDrbdFile.isSingle(before))
        .map(secret -> with(next, secret))
        .orElseGet(() -> keptFrom(before, next));
  }

  /** Whether the file has a section for this node. */
  static boolean names(String file, NodeName node) {
    return Pattern.compile("\\bon\\s+\"?" + Pattern.quote(node.value()) + "\"?\\s*\\{")
        .matcher(file)
        .find();
  }

  private static String lines(ReplicaSecret secret) {
    return "\n    cram-hmac-alg %s;\n    shared-secret \"%s\";"
        .formatted(ReplicaSecret.ALGORITHM, secret.value());
  }

  private static Optional<String> insert(String text, Pattern section, String lines) {
    return section
        .matcher(text)
        .results()
        .filter(match -> match.group(1) != null)
        .map(MatchResult::end)
        .findFirst()
        .map(at -> text.substring(0, at) + lines + text.substring(at));
  }
}
