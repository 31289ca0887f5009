package ha.model.key;

import java.util.Optional;
import java.util.function.Function;

/**
 * A key that a user may write.
 *
 * @param name the documented name
 * @param releasedName the name in older stored revisions, which is still read; usually the same
 * @param values the allowed values as the table writes them
 * @param standard the default; in parentheses if there is none or it is computed
 * @param meaning the description for the reference
 * @param example a valid value, or empty
 * @param since the cluster format that introduced it, or 0
 */
public record Key(
    String name,
    String releasedName,
    String values,
    Kind kind,
    String standard,
    String meaning,
    String example,
    int since) {
  private static final String REQUIRED = "required";
  private static final String REQUIRED_UNLESS = "(required unless ";

  /** True if stored revisions may have this key under another name. */
  public boolean isRenamed() {
    return !name.equals(releasedName);
  }

  /** Looks the key up by its documented name, and then by its released name. */
  public <T> Optional<T> lookUp(Function<String, Optional<T>> byName) {
    return isRenamed()
        ? byName.apply(name).or(() -> byName.apply(releasedName))
        : byName.apply(name);
  }

  /** True if it is an error to leave the key out. */
  public boolean required() {
    return standard.equals(REQUIRED);
  }

  /** The alternative key, if this key is required unless that one is set. */
  public Optional<String> requiredUnless() {
    return standard.startsWith(REQUIRED_UNLESS)
        ? Optional.of(standard.substring(REQUIRED_UNLESS.length(), standard.length() - 1))
        : Optional.empty();
  }

  /** The default value, if it is a constant. */
  public Optional<String> usual() {
    return required() || standard.startsWith("(") ? Optional.empty() : Optional.of(standard);
  }

  /** Describes the allowed values. For lists and mappings, it gives only the type. */
  public String form() {
    return kind instanceof Kind.Structure
        ? kind.expected()
        : values.replace("..", " to ").replaceAll(" to $", " or more");
  }
}
