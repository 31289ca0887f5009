package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Replaces keys and values that equal a name, except under the {@code unrelated} keys. The caller
 * must validate the result.
 */
public record YamlRename(Map<String, String> names, Set<String> unrelated) {
  private record RenamedToken(SourcePosition position, String word) {}

  public String in(YamlEdit edit) {
    String yaml = edit.text();
    String[] lines = yaml.split("\n", -1);
    // From the right, so that the other columns stay valid.
    tokens(edit.root(), false)
        .filter(token -> names.containsKey(token.word()))
        .distinct()
        .sorted(Comparator.comparingInt(token -> -token.position().column()))
        .forEach(token -> {
          String line = lines[token.position().line() - 1];
          int at = line.indexOf(token.word(), token.position().column() - 1);
          if (at >= 0) {
            lines[token.position().line() - 1] =
                line.substring(0, at)
                    + names.get(token.word())
                    + line.substring(at + token.word().length());
          }
        });
    return String.join("\n", lines);
  }

  /** With {@code named}, the keys of the value are names that the user has chosen. */
  private Stream<RenamedToken> tokens(Yaml value, boolean named) {
    return switch (value) {
      case Yaml.Scalar scalar -> Stream.of(new RenamedToken(scalar.position(), scalar.text()));
      case Yaml.Sequence list -> list.items().stream().flatMap(item -> tokens(item, false));
      case Yaml.Mapping mapping ->
          mapping.entries().stream()
              .filter(entry -> named || !unrelated.contains(entry.key()))
              .flatMap(entry ->
                  Stream.concat(
                      Stream.of(new RenamedToken(entry.position(), entry.key())),
                      tokens(
                          entry.value(),
                          List.of("nodes", "resources", "vms").contains(entry.key()))));
    };
  }
}
