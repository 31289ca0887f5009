package ha.checks.reference;

import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns tables of keys into a JSON Schema (draft 7, which editors know best). */
final class Schema {
  private static final List<String> SINGLE = List.of("string", "number", "boolean");

  private final Map<String, Keys> tables;
  private final Map<String, Object> definitions = new TreeMap<>();

  private Schema(Map<String, Keys> tables) {
    this.tables = tables;
  }

  /**
   * The schema of a file whose keys are in the table {@code root}.
   *
   * @param more additional schema properties, by table name
   */
  static Map<String, Object> of(
      Map<String, Keys> tables, String root, Map<String, Map<String, Object>> more) {
    Schema schema = new Schema(tables);
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("$schema", "http://json-schema.org/draft-07/schema#");
    document.putAll(schema.reference(root, more));
    document.put("definitions", schema.definitions);
    return document;
  }

  /** A reference to a mapping. Mappings are separate definitions, because rules are recursive. */
  private Map<String, Object> reference(String names, Map<String, Map<String, Object>> more) {
    if (!definitions.containsKey(names)) {
      definitions.put(names, Map.of());
      Map<String, Object> object = new LinkedHashMap<>(object(keys(names), more));
      Stream.of(names.split(" \\+ "))
          .map(name -> more.getOrDefault(name, Map.of()))
          .forEach(object::putAll);
      definitions.put(names, object);
    }
    return Map.of("$ref", "#/definitions/" + names.replace(" ", "%20"));
  }

  /** The keys of the named tables. "rule" includes all kinds of conditions. */
  private Keys keys(String names) {
    return Stream.of(names.split(" \\+ "))
        .flatMap(name ->
            name.equals("rule")
                ? tables.entrySet().stream().filter(t -> t.getKey().startsWith("rule"))
                : Stream.of(Map.entry(name, tables.get(name))))
        .map(Map.Entry::getValue)
        .reduce(Keys::and)
        .orElseThrow();
  }

  private Map<String, Object> object(Keys keys, Map<String, Map<String, Object>> more) {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (String name : keys.names()) {
      Key key = keys.get(name);
      Map<String, Object> property =
          new LinkedHashMap<>(
              key.kind() instanceof Kind.Structure
                  ? structure(key.values(), more)
                  : plain(key.kind()));
      if (property.containsKey("$ref")) { // Keywords next to a $ref would be ignored.
        property = new LinkedHashMap<>(Map.of("allOf", List.of(property)));
      }
      property.put(
          "description",
          key.meaning() + key.usual().map(value -> " (default: " + value + ")").orElse(""));
      properties.put(name, property);
    }
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("type", "object");
    object.put("properties", properties);
    List<String> required = keys.names().stream().filter(n -> keys.get(n).required()).toList();
    if (!required.isEmpty()) {
      object.put("required", required);
    }
    if (keys.find(Keys.OWN_PREFIX).isPresent()) {
      object.put("patternProperties", Map.of("^" + Keys.OWN_PREFIX, Map.of()));
    }
    object.put("additionalProperties", false);
    return object;
  }

  private Map<String, Object> structure(String written, Map<String, Map<String, Object>> more) {
    List<String> forms = alternatives(written);
    if (forms.size() > 1) {
      return Map.of("anyOf", forms.stream().map(form -> structure(form, more)).toList());
    }
    String inside = written.substring(1, written.length() - 1);
    return switch (written.charAt(0)) {
      case '(' -> reference(inside, more);
      case '{' ->
          Map.of("type", "object", "additionalProperties", (Object) structure(inside, more));
      case '[' -> Map.of("type", "array", "items", (Object) structure(inside, more));
      default ->
          switch (written) {
            case "values" -> structure("{text} or [(set)]", more);
            case "anything" -> Map.of();
            default -> plain(Kind.parse(written));
          };
    };
  }

  /** Splits at {@code or}, but not inside of brackets. */
  static List<String> alternatives(String written) {
    List<String> forms = new ArrayList<>();
    int depth = 0;
    int from = 0;
    for (int i = 0; i < written.length(); i++) {
      depth +=
          "([{".indexOf(written.charAt(i)) >= 0
              ? 1
              : ")]}".indexOf(written.charAt(i)) >= 0 ? -1 : 0;
      if (depth == 0 && written.startsWith(" or ", i)) {
        forms.add(written.substring(from, i));
        from = i + 4;
      }
    }
    forms.add(written.substring(from));
    return forms;
  }

  static Map<String, Object> plain(Kind kind) {
    return switch (kind) {
      case Kind.Flag _ -> Map.of("type", "boolean");
      case Kind.Span _ -> Map.of("type", "string", "pattern", "^[0-9]{1,9}(ms|s|min|h|d)$");
      case Kind.Whole number ->
          Map.of("type", "integer", "minimum", number.least(), "maximum", number.most());
      case Kind.Limit _ -> Map.of("anyOf", List.of(Map.of("type", "integer"), words("INFINITY")));
      case Kind.Preference _ ->
          Map.of(
              "anyOf",
              List.of(
                  Map.of("type", "integer"), words("INFINITY", "-INFINITY", "always", "never")));
      case Kind.Word word -> words(word.words().toArray(String[]::new));
      case Kind _ -> Map.of("type", SINGLE);
    };
  }

  private static Map<String, Object> words(String... words) {
    return Map.of("enum", List.of(words));
  }

  /** If {@code agent} is this one, the keys of its parameters. */
  static Map<String, Object> ifAgent(String agent, Map<String, Object> then) {
    return Map.of(
        "if",
        Map.of("properties", Map.of("agent", Map.of("const", agent)), "required", List.of("agent")),
        "then",
        then);
  }

  /** Describes each parameter. Validation is left to {@code hactl check}. */
  static Map<String, Object> described(Keys parameters) {
    Map<String, Object> described = new TreeMap<>();
    for (Key key : parameters.byName().values()) {
      described.put(key.name(), Map.of("description", key.meaning()));
    }
    return described;
  }
}
