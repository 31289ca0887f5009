package ha.model;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes the names of secret parameters, variables and keys, whose values are never shown. It
 * prefers false positives to leaks.
 */
public final class SecretNames {
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i).*(passw|passphrase|(?<!com|by)pass([-_.]|$)|[-_.]pwd$|secret|token|community|credential"
              + "|private[-_]?key|api[-_]?key|access[-_]?key|psk).*");

  /** The path of a file that contains a secret is not secret itself. */
  private static final Pattern NAMES_A_FILE = Pattern.compile("(?i).*(file|path|script|directory)");

  private static final String FILE = "-file";

  private SecretNames() {}

  /** Whether the value with this name is a secret. */
  public static boolean isSecret(String name) {
    return SECRET.matcher(name).matches() && !NAMES_A_FILE.matcher(name).matches();
  }

  /** {@code password-file} for {@code password}. */
  public static String fileOf(String secret) {
    return secret + FILE;
  }

  /** {@code password} for {@code password-file}, which names the file that holds it. */
  public static Optional<String> heldByFile(String name) {
    return Optional.of(name)
        .filter(n -> n.endsWith(FILE))
        .map(n -> n.substring(0, n.length() - FILE.length()))
        .filter(SecretNames::isSecret);
  }
}
