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
import java.util.Optional;
import java.util.function.Function;

/** The values of one mapping, each read as its key is declared. */
public final class Fields {
  /** Longer lists of valid keys help nobody. */
  static final int MOST_LISTED = 14;

  /** The owner of a file's outermost keys. All are listed, for it need not hold definitions. */
  public static final String WHOLE_FILE = "the file";

  final ReadContext context;

  private final Yaml.Mapping mapping;
  private final String owner;
  private final Keys keys;

  /** {@code owner}: whose keys these are, for people, as in {@code node 'alice'}. */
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

  /** The value of a key; where it is required and missing, after a finding. */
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

  /** The single value that is written, as it is kept. */
  public Optional<String> given(String key) {
    return take(key).flatMap(value -> context.plain(value, writtenName(key), keys.get(key).kind()));
  }

  /** The single value that is written, or the one that usually holds. */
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

  /** One of an enum's constants. */
  <E extends Enum<E>> E word(String key, Class<E> type) {
    return Spelling.constant(type, text(key));
  }

  /** One of an enum's constants, if it is written. */
  <E extends Enum<E>> Optional<E> givenWord(String key, Class<E> type) {
    return given(key).map(word -> Spelling.constant(type, word));
  }

  Optional<Yaml.Mapping> mapping(String key) {
    return take(key).flatMap(value -> context.mapping(value, key, example(key)));
  }

  Optional<Yaml.Sequence> sequence(String key) {
    return take(key).flatMap(value -> context.sequence(value, key, example(key)));
  }

  /** The entries of the mapping under {@code key}; none where it is missing, or no mapping. */
  List<Yaml.Entry> entries(String key) {
    return mapping(key).map(Yaml::entries).orElse(List.of());
  }

  /** The elements of the list under {@code key}; none where it is missing, or no list. */
  List<Yaml> items(String key) {
    return sequence(key).map(Yaml.Sequence::items).orElse(List.of());
  }

  /** What {@code read} can read of a list, or of a single value that stands for one. */
  <T> List<T> each(String key, Function<Yaml, Optional<T>> read) {
    return take(key).map(value -> context.each(value, read)).orElse(List.of());
  }

  /** Tells of what is wrong with the mapping as a whole. */
  void error(FindingCode code, String message, String expected, String fix) {
    context.findings.error(code, position(), message, expected, fix);
  }

  /** Tells of a value that is wrong in a way that its declaration does not know. */
  public void wrong(String key, String expected, String fix) {
    entry(key).ifPresent(entry -> context.wrong(entry.value(), entry.key(), expected, fix));
  }

  /** Tells of a key that is declared, but must not stand here. */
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

  /** The explicit {@code id}, claimed, or {@code standard}. */
  String id(String standard) {
    return writtenId().orElse(standard);
  }

  /** The explicit {@code id}, or {@code base} made unique; claimed in any case. */
  String uniqueId(String base) {
    return writtenId().orElseGet(() -> context.ids.unique(base, position()));
  }

  /** The explicit {@code id}, claimed. */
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

  /** Tells of keys that are not declared. */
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
          keys.names().size() <= MOST_LISTED || owner.equals(WHOLE_FILE)
              ? "one of " + String.join(", ", keys.names())
              : "a key that is listed in docs/CONFIGURATION.md",
          fix(entry));
    }
    return this;
  }

  /** What says how an operation is done stands at the operation. */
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
    Optional<String> meant = Spelling.nearest(unknown.key(), keys.names());
    return meant
        .filter("options"::equals)
        .flatMap(options -> PlainOptions.advice(unknown.key(), unknown.value(), keys))
        .or(() -> meant.map(word -> "write " + word))
        .or(() -> ofOperation(unknown))
        .orElse("remove it");
  }
}
