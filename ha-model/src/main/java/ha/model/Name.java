package ha.model;

/** A name that users give to a thing; its JSON form is the plain string. */
public interface Name {
  /** The name as written. */
  String value();

  /** Whether a name may contain this character. */
  static boolean allows(int c) {
    boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    return letter || "._-:@".indexOf(c) >= 0;
  }

  /**
   * Checks a name's characters and length.
   *
   * @throws IllegalArgumentException that says which kind of name is wrong and what is allowed
   */
  static void require(String kind, String value, int longest) {
    if (value.isEmpty() || value.length() > longest) {
      throw new IllegalArgumentException(
          kind + " name '" + value + "' must have 1 to " + longest + " characters");
    }
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (!allows(c)) {
        throw new IllegalArgumentException(
            kind
                + " name '"
                + value
                + "' contains '"
                + c
                + "'; only letters, digits and ._-:@ are allowed");
      }
    }
  }
}
