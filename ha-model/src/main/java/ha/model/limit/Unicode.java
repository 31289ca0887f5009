package ha.model.limit;

/**
 * Finds unpaired surrogates, which escapes in JSON and YAML can produce. Jackson writes one in the
 * name of a property, but cannot read that document again.
 */
public final class Unicode {
  private static final int REPLACEMENT = 0xFFFD;

  private Unicode() {}

  /** True if the text has no unpaired surrogate. */
  public static boolean isWellFormed(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return text.codePoints().noneMatch(Unicode::isUnpaired);
      }
    }
    return true;
  }

  /** The text with U+FFFD in place of each unpaired surrogate. */
  public static String repaired(String text) {
    if (isWellFormed(text)) {
      return text;
    }
    StringBuilder result = new StringBuilder(text.length());
    text.codePoints().forEach(one -> result.appendCodePoint(isUnpaired(one) ? REPLACEMENT : one));
    return result.toString();
  }

  private static boolean isUnpaired(int codePoint) {
    return Character.getType(codePoint) == Character.SURROGATE;
  }
}
