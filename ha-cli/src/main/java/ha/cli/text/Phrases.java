package ha.cli.text;

import ha.model.Name;
import ha.model.Nearest;
import java.util.Collection;

/** Parts of sentences that many commands say. */
public final class Phrases {
  private Phrases() {}

  /** {@code alice, bob}. */
  public static String list(Collection<? extends Name> names) {
    return String.join(", ", names.stream().map(Name::value).toList());
  }

  /** {@code 1 error}, {@code 2 errors}. */
  public static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Which of {@code known} was probably meant; {@code otherwise} if none is near. */
  public static String perhaps(String written, Collection<String> known, String otherwise) {
    return Nearest.to(written, known).map(near -> "perhaps " + near).orElse(otherwise);
  }

  /** Which of {@code known} was probably meant, else all of them. */
  public static String perhaps(String written, Collection<String> known) {
    return perhaps(written, known, "one of " + String.join(", ", known));
  }
}
