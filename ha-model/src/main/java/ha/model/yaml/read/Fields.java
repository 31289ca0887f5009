package ha.model.yaml.read;

import ha.model.Score;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.SourcePosition;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.MissingSpace;
import ha.model.yaml.syntax.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The values of one mapping, each read as its key is declared. */
public final class Fields {
  /** Words for which the nearest spelling would suggest a wrong key, or none. */
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "ram", "memory", "mem", "memory", "vcpu", "cpus", "cores", "cpus", "cdrom", "iso", "tag",
          "vlan");

  /** The most valid keys that an error message lists. */
  static final int MAX_LISTED = 14;

  /**
   * The owner of top-level keys. Errors list them all, as it may not be a cluster configuration.
   */
  public static final String WHOLE_FILE = "the file";

  final ReadContext context;

  private final Yaml.Mapping mapping;
  private final String owner;
  private final Keys keys;

  /** {@code owner} names the mapping in messages, as in {@code node 'alice'}. */
  Fields(ReadContext context, Yaml.Mapping mapping, String owner, Keys keys) {
    this.context = context;
    this.mapping = mapping;
    this.owner = owner;
    this.keys = keys;
  }

  SourcePosition position() {
    return mapping.position();
  }

  String owner() {
    return owner;
  }

  boolean has(String key) {
    return entry(key).isPresent();
  }

  public Optional<Yaml.Entry> entry(String key) {
    return mapping
        .find(key)
        .or(() ->
            Optional.ofNullable(keys.byName().get(key))
                .filter(Key::isRenamed)
                .flatMap(k -> mapping.find(k.releasedName())));
  }

  /** The name under which the key is written. */
  String writtenName(String key) {
    return entry(key).map(Yaml.Entry::key).orElse(key);
  }

  /** The value of a key. Reports an error if a required key is missing. */
  Optional<Yaml> take(String key) {
    Key declared = keys.get(key);
    Optional<Yaml> value = declared.lookUp(mapping::get);
    if (value.isEmpty() && declared.required()) {
      error(
          FindingCode.CONFIG_MISSING_KEY,
          owner + " is missing the required key '" + key + "'",
          "",
          "add " + key + ": " + declared.example());
    }
    return value;
  }

  /** The explicit scalar value, normalized. */
  public Optional<String> given(String key) {
    return take(key).flatMap(value -> context.plain(value, writtenName(key), keys.get(key).kind()));
  }

  /** The explicit scalar value, or the default. */
  String text(String key) {
    return given(key).or(keys.get(key)::usual).orElse("");
  }

  boolean flag(String key) {
    return Boolean.parseBoolean(text(key));
  }

  Optional<Boolean> givenFlag(String key) {
    return given(key).map(Boolean::valueOf);
  }

  int number(String key) {
    return Integer.parseInt(text(key));
  }

  Score score(String key) {
    return Score.parse(text(key));
  }

  <E extends Enum<E>> E word(String key, Class<E> type) {
    return Spelling.constant(type, text(key));
  }

  <E extends Enum<E>> Optional<E> givenWord(String key, Class<E> type) {
    return given(key).map(word -> Spelling.constant(type, word));
  }

  Optional<Yaml.Mapping> mapping(String key) {
    return take(key).flatMap(value -> context.mapping(value, key, example(key)));
  }

  Optional<Yaml.Sequence> sequence(String key) {
    return take(key).flatMap(value -> context.sequence(value, key, example(key)));
  }

  /** The entries under {@code key}. Empty if it is missing or not a mapping. */
  List<Yaml.Entry> entries(String key) {
    return mapping(key).map(Yaml::entries).orElse(List.of());
  }

  /** The elements under {@code key}. Empty if it is missing or not a list. */
  List<Yaml> items(String key) {
    return sequence(key).map(Yaml.Sequence::items).orElse(List.of());
  }

  /** The valid elements of a list. A single value counts as a list of one. */
  <T> List<T> each(String key, Function<Yaml, Optional<T>> read) {
    return take(key).map(value -> context.each(value, read)).orElse(List.of());
  }

  /** Reports an error in the mapping as a whole. */
  void error(FindingCode code, String message, String expected, String fix) {
    context.findings.error(code, position(), message, expected, fix);
  }

  /** Reports a value that is invalid for a reason that its declaration does not cover. */
  public void wrong(String key, String expected, String fix) {
    entry(key).ifPresent(entry -> context.wrong(entry.value(), entry.key(), expected, fix));
  }

  /** Reports a key that is declared but not allowed here. */
  void refuse(FindingCode code, String key, String message, String expected, String fix) {
    entry(key)
        .ifPresent(entry -> context.findings.error(code, entry.position(), message, expected, fix));
  }

  /** The keys of the mapping under {@code key}. */
  Optional<Fields> inside(String key, String name, Keys inner) {
    return mapping(key).map(found -> context.fields(found, name, inner));
  }

  private String example(String key) {
    return key + ": " + keys.get(key).example();
  }

  /** Reserves and returns the explicit {@code id}, or returns {@code standard}. */
  String id(String standard) {
    return writtenId().orElse(standard);
  }

  /** Reserves and returns the explicit {@code id}, or else {@code base} made unique. */
  String uniqueId(String base) {
    return writtenId().orElseGet(() -> context.ids.unique(base, position()));
  }

  /** Reserves and returns the explicit {@code id}. */
  Optional<String> writtenId() {
    return given("id")
        .filter(id -> context.ids.claim(id, mapping.get("id").orElseThrow().position()));
  }

  /** Entries whose keys are among these. */
  List<Yaml.Entry> among(Keys some) {
    return mapping.entries().stream().filter(e -> some.find(e.key()).isPresent()).toList();
  }

  /** Entries whose keys are not declared. */
  List<Yaml.Entry> others() {
    return mapping.entries().stream().filter(e -> keys.find(e.key()).isEmpty()).toList();
  }

  /** Reports unknown keys. */
  Fields checked() {
    Aliases.check(mapping.entries(), keys, context.findings);
    for (Yaml.Entry entry : others()) {
      if (MissingSpace.told(entry, context.findings)) {
        continue;
      }
      context.findings.error(
          FindingCode.CONFIG_UNKNOWN_KEY,
          entry.position(),
          "unknown key '" + entry.key() + "' in " + owner,
          keys.names().size() <= MAX_LISTED || owner.equals(WHOLE_FILE)
              ? "one of " + String.join(", ", keys.names())
              : "a key that is listed in docs/reference/configuration.md",
          fix(entry));
    }
    return this;
  }

  /** Suggests moving an operation's option from the resource to the operation. */
  private Optional<String> ofOperation(Yaml.Entry unknown) {
    boolean belongs =
        keys.find("operations").isPresent()
            && DefinitionKeys.of("operation")
                .and(DefinitionKeys.OPERATION_OPTIONS)
                .find(unknown.key())
                .isPresent()
            && !unknown.key().startsWith(Keys.OWN_PREFIX);
    return belongs && unknown.value() instanceof Yaml.Scalar value
        ? Optional.of(
            "set this key on an operation, as in this example: operations: {monitor: {"
                + unknown.key()
                + ": "
                + value.text()
                + "}}")
        : Optional.empty();
  }

  private String fix(Yaml.Entry unknown) {
    Optional<String> meant =
        Optional.ofNullable(SYNONYMS.get(unknown.key()))
            .filter(keys.names()::contains)
            .or(() -> Spelling.nearest(unknown.key(), keys.names()));
    return meant
        .filter("options"::equals)
        .flatMap(options -> InlineOptions.advice(unknown.key(), unknown.value(), keys))
        .or(() -> meant.map(word -> "write " + word))
        .or(() -> ofOperation(unknown))
        .orElse("remove it");
  }
}
