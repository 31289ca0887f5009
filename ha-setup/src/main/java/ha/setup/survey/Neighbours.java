package ha.setup.survey;

import java.util.regex.Pattern;

/** Whether a machine in the same network has answered the question who has its address. */
final class Neighbours {
  private static final Pattern SILENT = Pattern.compile("\\b(FAILED|INCOMPLETE)\\b");

  private Neighbours() {}

  /** False only where the kernel has asked in vain. */
  static boolean answers(FactSource source, String address) {
    return source
        .says("ip", "neighbour", "show", "to", address)
        .filter(shown -> SILENT.matcher(shown).find())
        .isEmpty();
  }
}
