package ha.pacemaker.fuzz;

import java.io.IOException;
import java.nio.file.Path;
import org.w3c.dom.Document;

/**
 * One test input.
 *
 * @param name the base name of the saved files
 * @param source the first word of the source file's name; empty for a random CIB
 */
record Situation(String name, String source, Document cib) {

  /** The input for a seed. */
  static Situation of(Arguments arguments, long seed) throws IOException {
    if (arguments.from().isEmpty()) {
      return new Situation(String.valueOf(seed), "", RandomCib.of(seed));
    }
    if (arguments.asIs()) {
      Path file = arguments.from().get((int) seed);
      return new Situation(stem(file), kind(file), Xml.read(file));
    }
    // Consecutive seeds select unrelated files.
    Path file = new Dice(seed).from(arguments.from());
    return new Situation(stem(file) + "-" + seed, kind(file), Mutation.of(Xml.read(file), ~seed));
  }

  private static String stem(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("\\.xml$", "");
  }

  /** The first word of the file's name. */
  private static String kind(Path file) {
    return stem(file).split("[-_0-9]", 2)[0];
  }
}
