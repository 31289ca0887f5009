package ha.checks.reference;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentTable;
import ha.fencing.device.DeviceParameters;
import ha.model.definition.DefinitionKeys;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.YamlReader;
import ha.setup.SetupQuestions;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The documentation's tables match the key declarations. -Drewrite=true regenerates them. */
class ReferenceTest {
  private static final Path DOCS = Path.of("..", "..", "docs");
  private static final Pattern TABLE =
      Pattern.compile("(<!-- keys: (.+?) -->\n)(.*?)(<!-- end -->)", Pattern.DOTALL);
  private static final Map<String, Keys> DECLARED = declared();

  private static Map<String, Keys> declared() {
    Map<String, Keys> all = new LinkedHashMap<>(NodeConfigReader.TABLES);
    for (Map<String, Keys> some :
        List.of(
            DefinitionKeys.tables(),
            DeviceParameters.tables(),
            AgentTable.tables(),
            SetupQuestions.TABLES)) {
      some.forEach((name, keys) -> assertThat(all.put(name, keys)).as(name).isNull());
    }
    return all;
  }

  static Stream<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(DOCS)) {
      return files.filter(file -> file.toString().endsWith(".md")).sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void tablesAreThoseOfTheDeclarations(Path page) throws IOException {
    String written = Files.readString(page);
    String generated =
        TABLE
            .matcher(written)
            .replaceAll(m -> Matcher.quoteReplacement(m.group(1) + table(m.group(2)) + m.group(4)));
    GoldenFiles.check(page, generated);
  }

  @Test
  void eachTableIsInTheReference() throws IOException {
    List<String> shown = new ArrayList<>();
    for (Path page : pages().toList()) {
      TABLE
          .matcher(Files.readString(page))
          .results()
          .forEach(m -> shown.addAll(List.of(m.group(2).split(" \\+ "))));
    }

    assertThat(shown).containsExactlyInAnyOrderElementsOf(DECLARED.keySet());
  }

  @Test
  void firstExampleIsSound() throws IOException {
    String text = Files.readString(DOCS.resolve("reference/configuration.md"));
    int start = text.indexOf("```yaml\n") + "```yaml\n".length();

    assertThat(
            new YamlReader()
                .read("example", text.substring(start, text.indexOf("```", start)))
                .findings())
        .isEmpty();
  }

  private static String table(String names) {
    List<Keys> tables = Arrays.stream(names.split(" \\+ ")).map(ReferenceTest::named).toList();
    String notes =
        tables.stream()
            .flatMap(keys -> keys.notes().stream())
            .map(note -> note + "\n\n")
            .collect(Collectors.joining());
    return tables.stream()
        .flatMap(keys -> keys.byName().values().stream())
        .map(ReferenceTest::row)
        .collect(
            Collectors.joining(
                "", notes + "| key | values | default | meaning |\n|---|---|---|---|\n", ""));
  }

  private static Keys named(String name) {
    Keys keys = DECLARED.get(name);
    if (keys == null) {
      throw new AssertionError("no table '" + name + "'; there are " + DECLARED.keySet());
    }
    return keys;
  }

  private static String row(Key key) {
    String standard =
        key.usual().map(value -> "`" + value + "`").orElse(key.standard().replaceAll("[()]", ""));
    boolean remark = key.example().equals("unique") || key.example().equals("reloaded");
    String meaning = key.meaning() + (remark ? "; *" + key.example() + "*" : "");
    return String.join(" | ", "| `" + key.name() + "`", values(key), standard, meaning + " |\n");
  }

  private static String values(Key key) {
    return switch (key.kind()) {
      case Kind.Word word -> word.words().stream().collect(Collectors.joining("`, `", "`", "`"));
      case Kind.Structure _ -> structure(key.values());
      case Kind _ -> key.form();
    };
  }

  /** The outer type of a structure. Its keys have their own table. */
  private static String structure(String written) {
    List<String> forms =
        Schema.alternatives(written.replace("values", "{text} or [(set)]")).stream()
            .map(form -> form.matches("[({].*") ? "mapping" : form.startsWith("[") ? "list" : form)
            .distinct()
            .toList();
    return String.join(" or ", forms);
  }
}
