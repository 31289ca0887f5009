package ha.model;

import java.util.Collection;
import java.util.List;

/** Parts of sentences that many messages have. */
public final class Phrases {
  private Phrases() {}

  /** {@code alice, bob}. */
  public static String list(Collection<?> things) {
    return joined(things, ", ");
  }

  /** {@code alice, bob and carol}. */
  public static String all(Collection<?> things) {
    List<?> items = List.copyOf(things);
    int last = items.size() - 1;
    return last < 1 ? list(items) : list(items.subList(0, last)) + " and " + items.get(last);
  }

  /** {@code alice or bob}. */
  public static String any(Collection<?> things) {
    return joined(things, " or ");
  }

  /** Shortens a long list: {@code a, b and 7 more}. */
  public static String few(List<?> things, int most, String separator) {
    return things.size() <= most
        ? joined(things, separator)
        : joined(things.subList(0, most), separator) + " and " + (things.size() - most) + " more";
  }

  private static String joined(Collection<?> things, String separator) {
    return String.join(separator, things.stream().map(Object::toString).toList());
  }

  /** {@code once}, {@code 2 times}. */
  public static String times(long count) {
    return count == 1 ? "once" : count + " times";
  }

  /** {@code 1 error}, {@code 2 errors}. */
  public static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Which of {@code known} was probably meant; {@code otherwise} if none is near. */
  public static String perhaps(String written, Collection<String> known, String otherwise) {
    return ClosestName.to(written, known).map(near -> "perhaps " + near).orElse(otherwise);
  }

  /** Which of {@code known} was probably meant, else all of them. */
  public static String perhaps(String written, Collection<String> known) {
    return perhaps(written, known, "one of " + String.join(", ", known));
  }
}
