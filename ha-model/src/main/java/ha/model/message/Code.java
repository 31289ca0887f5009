package ha.model.message;

/**
 * The stable identifier of a kind of problem, error or event, such as {@code fence-failed}. It is a
 * string, not an enum, so that the codes of a newer version can be read.
 */
public record Code(String value) {
  /** The code for a Java name: {@code FENCE_FAILED} and {@code FenceFailed} give the same. */
  static Code ofJavaName(String name) {
    StringBuilder code = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (i > 0 && Character.isUpperCase(c) && Character.isLowerCase(name.charAt(i - 1))) {
        code.append('-');
      }
      code.append(c == '_' ? '-' : Character.toLowerCase(c));
    }
    return new Code(code.toString());
  }

  @Override
  public String toString() {
    return value;
  }
}
