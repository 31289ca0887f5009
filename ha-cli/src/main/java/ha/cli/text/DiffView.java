package ha.cli.text;

/** Prints a unified diff in color. */
public final class DiffView {
  private DiffView() {}

  public static void onto(Page page, String diff) {
    diff.lines().forEach(line -> page.exactly(Line.of(tone(line), line)));
  }

  private static Tone tone(String line) {
    if (line.startsWith("+++") || line.startsWith("---")) {
      return Tone.STRONG;
    }
    return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
      case '+' -> Tone.GOOD;
      case '-' -> Tone.BAD;
      case '@' -> Tone.FAINT;
      default -> Tone.PLAIN;
    };
  }
}
