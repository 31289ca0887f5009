package ha.checks.reference;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentTable;
import ha.fencing.device.DeviceParameters;
import ha.model.definition.DefinitionKeys;
import ha.model.yaml.NodeConfigReader;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The editor schema matches the key declarations. -Drewrite=true regenerates it. */
class SchemaTest {
  private static final Path FOLDER = Path.of("..", "..", "packaging", "etc");
  private static final Path EXAMPLES = Path.of("..", "..", "config-examples");

  private static final Map<String, Object> SCHEMA =
      Schema.of(
          DefinitionKeys.tables(),
          "file",
          Map.of(
              "resource",
              Map.of("allOf", agents()),
              "fence device",
              devices(),
              "node",
              Map.of("required", List.of()))); // A remote one has no links.

  private static List<Map<String, Object>> agents() {
    return AgentTable.tables().entrySet().stream()
        .map(agent ->
            Schema.ifAgent(
                agent.getKey(),
                Map.of(
                    "properties",
                    Map.of("with", Map.of("properties", Schema.described(agent.getValue()))))))
        .toList();
  }

  /** The parameters are siblings of the key {@code agent}. */
  private static Map<String, Object> devices() {
    Map<String, Object> more = new LinkedHashMap<>();
    more.put("additionalProperties", Map.of("type", List.of("string", "number", "boolean")));
    List<Map<String, Object>> each = new ArrayList<>();
    DeviceParameters.tables()
        .forEach((agent, keys) ->
            each.add(Schema.ifAgent(agent, Map.of("properties", Schema.described(keys)))));
    more.put("allOf", each);
    return more;
  }

  @Test
  void filesSayWhatIsDeclared() throws IOException {
    says("definitions.schema.json", SCHEMA);
    says(
        "had.schema.json",
        Schema.of(
            NodeConfigReader.TABLES, NodeConfigReader.TABLES.keySet().iterator().next(), Map.of()));
  }

  private static void says(String name, Map<String, Object> schema) throws IOException {
    String generated =
        JsonMapper.builder()
                .enable(SerializationFeature.INDENT_OUTPUT)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .build()
                .writeValueAsString(schema)
            + "\n";
    GoldenFiles.check(FOLDER.resolve(name), generated);
  }

  static Stream<Path> examples() throws IOException {
    try (Stream<Path> files = Files.list(EXAMPLES)) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("examples")
  void examplesKeepToIt(Path file) throws IOException {
    assertThat(wrong(SCHEMA, load(Files.readString(file)), "")).isEmpty();
  }

  @Test
  void mistakesDoNot() {
    String nodes = "nodes: {alice: {links: [10.0.0.1]}}";

    assertThat(wrong(SCHEMA, load("cluster: {name: a, detection: 10}\n" + nodes), "")).isNotEmpty();
    assertThat(wrong(SCHEMA, load("cluster: {name: a, detecton: 1s}\n" + nodes), "")).isNotEmpty();
    assertThat(wrong(SCHEMA, load(nodes), "")).isNotEmpty();
  }

  @Test
  void offersOnlyTheCurrentNameOfAKey() {
    String file = "{cluster: {name: a, %s}, nodes: {alice: {links: [10.0.0.1]}}}";

    assertThat(wrong(SCHEMA, load(file.formatted("detection-max: 9s")), "")).isEmpty();
    assertThat(wrong(SCHEMA, load(file.formatted("detection-max: 9")), "")).isNotEmpty();
    assertThat(wrong(SCHEMA, load(file.formatted("detection-most: 9s")), "")).isNotEmpty();
  }

  private static Object load(String yaml) {
    return new Load(LoadSettings.builder().build()).loadFromString(yaml);
  }

  /** The schema violations of a document. Supports only the keywords that our schemas use. */
  private static List<String> wrong(Map<?, ?> schema, Object value, String place) {
    List<String> wrong = new ArrayList<>();
    if (schema.get("$ref") instanceof String reference) {
      String name = reference.substring("#/definitions/".length()).replace("%20", " ");
      return wrong(map(map(SCHEMA.get("definitions")).get(name)), value, place);
    }
    boolean type =
        switch (schema.get("type")) {
          case null -> true;
          case List<?> types -> types.stream().anyMatch(one -> is((String) one, value));
          case Object one -> is((String) one, value);
        };
    boolean listed = !(schema.get("enum") instanceof List<?> words) || words.contains(value);
    boolean constant = !schema.containsKey("const") || schema.get("const").equals(value);
    boolean spelled =
        !(schema.get("pattern") instanceof String pattern && value instanceof String text)
            || Pattern.compile(pattern).matcher(text).find();
    boolean within =
        !(value instanceof Integer number && schema.get("minimum") instanceof Integer least)
            || (number >= least
                && number <= (Integer) Objects.requireNonNull(schema.get("maximum")));
    if (!type || !listed || !constant || !spelled || !within) {
      wrong.add(place + ": " + value);
    }
    if (schema.get("anyOf") instanceof List<?> any
        && any.stream().noneMatch(one -> wrong((Map<?, ?>) one, value, place).isEmpty())) {
      wrong.add(place + ": " + value + " is none of " + any);
    }
    for (Object one : schema.get("allOf") instanceof List<?> all ? all : List.of()) {
      wrong.addAll(wrong((Map<?, ?>) one, value, place));
    }
    if (schema.get("not") instanceof Map<?, ?> forbidden
        && wrong(forbidden, value, place).isEmpty()) {
      wrong.add(place + " matches " + forbidden);
    }
    if (schema.get("if") instanceof Map<?, ?> condition
        && wrong(condition, value, place).isEmpty()) {
      wrong.addAll(wrong(map(schema.get("then")), value, place));
    }
    if (value instanceof List<?> items && schema.get("items") instanceof Map<?, ?> each) {
      items.forEach(item -> wrong.addAll(wrong(each, item, place + "[]")));
    }
    if (value instanceof Map<?, ?> map) {
      wrong.addAll(keys(schema, map, place));
    }
    return wrong;
  }

  private static Map<?, ?> map(@Nullable Object value) {
    return (Map<?, ?>) Objects.requireNonNull(value);
  }

  private static List<String> keys(Map<?, ?> schema, Map<?, ?> map, String place) {
    List<String> wrong = new ArrayList<>();
    if (schema.get("required") instanceof List<?> needed && !map.keySet().containsAll(needed)) {
      wrong.add(place + " lacks some of " + needed);
    }
    Map<?, ?> properties = schema.get("properties") instanceof Map<?, ?> some ? some : Map.of();
    map.forEach((key, value) -> {
      String inside = place + "/" + key;
      if (properties.get(key) instanceof Map<?, ?> known) {
        wrong.addAll(wrong(known, value, inside));
      } else if (schema.containsKey("patternProperties") && key.toString().startsWith("x-")) {
        return;
      } else if (schema.get("additionalProperties") instanceof Map<?, ?> others) {
        wrong.addAll(wrong(others, value, inside));
      } else if (Boolean.FALSE.equals(schema.get("additionalProperties"))) {
        wrong.add("unknown key " + inside);
      }
    });
    return wrong;
  }

  private static boolean is(String type, Object value) {
    return switch (type) {
      case "object" -> value instanceof Map;
      case "array" -> value instanceof List;
      case "string" -> value instanceof String;
      case "boolean" -> value instanceof Boolean;
      case "integer" -> value instanceof Integer;
      case "number" -> value instanceof Number;
      default -> throw new AssertionError(type);
    };
  }
}
