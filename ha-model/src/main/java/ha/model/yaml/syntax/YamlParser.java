package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import ha.model.limit.Unicode;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Parses text into {@link Yaml}. Rejects multiple documents, custom tags, excessive nesting and
 * excessive alias expansion.
 */
public final class YamlParser {
  private static final Set<Tag> STANDARD_TAGS =
      Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, Tag.SEQ, Tag.MAP, Tag.MERGE);

  /** Entries that merge keys may copy, including those that another entry overrides. */
  private static final long MAX_MERGED = 1_000_000;

  private final String file;
  private final Findings findings;
  private final DuplicateKeys repeated;
  private final IdentityHashMap<Node, Yaml> done = new IdentityHashMap<>();
  private final IdentityHashMap<Node, Boolean> open = new IdentityHashMap<>();
  private long mergesLeft;

  private YamlParser(String file, Findings findings, DuplicateKeys repeated, long maxMerged) {
    this.file = file;
    this.findings = findings;
    this.repeated = repeated;
    this.mergesLeft = maxMerged;
  }

  /** The document's root, or empty after a finding that says why there is none. */
  public static Optional<Yaml> parse(
      String file, String text, Findings findings, DuplicateKeys repeated) {
    return new YamlParser(file, findings, repeated, MAX_MERGED).root(text);
  }

  /** As {@link #parse}, for a file that was accepted earlier. Merges are not limited. */
  public static Optional<Yaml> parseRecorded(String file, String text, Findings findings) {
    return new YamlParser(file, findings, DuplicateKeys.AN_ERROR, Long.MAX_VALUE).root(text);
  }

  private Optional<Yaml> root(String text) {
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(file)
            .setAllowDuplicateKeys(true)
            .setAllowNonScalarKeys(true)
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .setCodePointLimit(Integer.MAX_VALUE)
            // The reader copies a value each time it refills its buffer, which is quadratic.
            .setBufferSize(Math.max(1024, text.length() / 16))
            .build();
    try {
      Optional<Node> node =
          new Composer(settings, new BoundedParser(settings, text)).getSingleNode();
      if (node.isEmpty()) {
        empty(new SourcePosition(file, 1, 1));
        return Optional.empty();
      }
      return checked(convert(node.get()));
    } catch (YamlEngineException e) {
      SyntaxErrors.report(file, text, e, findings);
      return Optional.empty();
    }
  }

  private Optional<Yaml> checked(Yaml root) {
    if (mergesLeft < 0) {
      return Optional.empty();
    }
    if (isTooLarge(root)) {
      findings.error(
          FindingCode.CONFIG_TOO_LARGE,
          root.position(),
          "with aliases expanded, the file has more than " + BoundedParser.MAX_VALUES + " values",
          "",
          "use fewer aliases, or use templates instead");
      return Optional.empty();
    }
    if (root.isNull()) {
      empty(root.position());
      return Optional.empty();
    }
    return Optional.of(root);
  }

  /** An aliased value counts once per use. */
  private static boolean isTooLarge(Yaml root) {
    List<Yaml> all = new ArrayList<>(List.of(root));
    for (int i = 0; i < all.size() && all.size() <= BoundedParser.MAX_VALUES; i++) {
      all.get(i).entries().forEach(entry -> all.add(entry.value()));
      if (all.get(i) instanceof Yaml.Sequence list) {
        all.addAll(list.items());
      }
    }
    return all.size() > BoundedParser.MAX_VALUES;
  }

  private void empty(SourcePosition position) {
    findings.error(
        FindingCode.CONFIG_MISSING_KEY,
        position,
        "the file is empty",
        "a mapping with the keys 'cluster', 'nodes' and 'resources'",
        "start from a file in config-examples/");
  }

  private Yaml convert(Node node) {
    Yaml known = done.get(node);
    if (known != null) {
      return known;
    }
    SourcePosition position = position(node.getStartMark());
    if (open.put(node, true) != null) {
      findings.error(
          FindingCode.CONFIG_SYNTAX,
          position,
          "this value contains an alias of itself",
          "",
          "replace the alias with a value");
      return new Yaml.Scalar("", true, position);
    }
    if (!STANDARD_TAGS.contains(node.getTag())) {
      findings.error(
          FindingCode.CONFIG_SYNTAX,
          position,
          "the YAML tag " + node.getTag().getValue() + " is not supported",
          "a value without a tag",
          "remove the tag");
    }
    Yaml result =
        switch (node) {
          case ScalarNode scalar -> {
            lookAt(scalar, position, false);
            yield new Yaml.Scalar(text(scalar), scalar.isPlain(), position);
          }
          case SequenceNode sequence ->
              new Yaml.Sequence(sequence.getValue().stream().map(this::convert).toList(), position);
          case MappingNode mapping -> mapping(mapping, position);
          default -> throw new IllegalStateException("unresolved " + node.getNodeType());
        };
    open.remove(node);
    done.put(node, result);
    return result;
  }

  private static String text(ScalarNode scalar) {
    return Unicode.repaired(scalar.getValue());
  }

  private void lookAt(ScalarNode scalar, SourcePosition position, boolean key) {
    if (!Unicode.isWellFormed(scalar.getValue())) {
      findings.warning(
          FindingCode.CONFIG_ENCODING,
          position,
          "an escape sequence is an incomplete Unicode character (half of a surrogate pair) and is"
              + " read as U+FFFD",
          "valid Unicode",
          "write the character itself");
    }
    if (scalar.isPlain()) {
      ConfusableCharacter.in(scalar.getValue(), key)
          .ifPresent(one -> findings.suspect(position, one));
    }
  }

  private Yaml mapping(MappingNode node, SourcePosition position) {
    Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
    List<Yaml> sources = new ArrayList<>();
    for (NodeTuple tuple : node.getValue()) {
      SourcePosition where = position(tuple.getKeyNode().getStartMark());
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        findings.error(
            FindingCode.CONFIG_SYNTAX, where, "a key cannot be a list or a mapping", "a name", "");
        continue;
      }
      lookAt(key, where, true);
      Yaml value = atKey(convert(tuple.getValueNode()), where);
      if (key.isPlain() && key.getValue().equals("<<")) {
        if (mayMerge(value.items().size(), where)) {
          sources.addAll(value.items());
        }
      } else {
        enter(entries, new Yaml.Entry(text(key), where, value));
      }
    }
    for (Yaml source : sources) {
      if (mayMerge(source.entries().size(), position)) {
        merged(source).forEach(entry -> entries.putIfAbsent(entry.key(), entry)); // First wins.
      }
    }
    return new Yaml.Mapping(List.copyOf(entries.values()), position);
  }

  /** Counts entries before they are copied, and reports the first excess. */
  private boolean mayMerge(int count, SourcePosition position) {
    if (mergesLeft >= 0 && count > mergesLeft) {
      findings.error(
          FindingCode.CONFIG_TOO_LARGE,
          position,
          "merge keys (<<) copy more than " + MAX_MERGED + " entries in this file",
          "",
          "merge smaller mappings, or use templates");
    }
    mergesLeft -= count;
    return mergesLeft >= 0;
  }

  private void enter(Map<String, Yaml.Entry> entries, Yaml.Entry entry) {
    Yaml.Entry earlier = entries.putIfAbsent(entry.key(), entry);
    if (earlier == null) {
      return;
    }
    findings.add(
        FindingCode.CONFIG_DUPLICATE_KEY,
        repeated == DuplicateKeys.AN_ERROR,
        entry.position(),
        "duplicate key '" + entry.key() + "', first used on line " + earlier.position().line(),
        "each key only once",
        "remove one of them, or merge their values");
    if (repeated == DuplicateKeys.THE_LAST_COUNTS) {
      entries.put(entry.key(), entry);
    }
  }

  /** An omitted value has no position, so errors are reported at its key. */
  private static Yaml atKey(Yaml value, SourcePosition key) {
    return value instanceof Yaml.Scalar scalar && scalar.isNull()
        ? new Yaml.Scalar(scalar.text(), true, key)
        : value;
  }

  /** The entries that one source of a merge key contributes. */
  private List<Yaml.Entry> merged(Yaml source) {
    if (!(source instanceof Yaml.Mapping)) {
      findings.error(
          FindingCode.CONFIG_SYNTAX,
          source.position(),
          "the merge key << cannot merge " + source.kind(),
          "an alias of a mapping, such as '<<: *common'",
          "");
    }
    return source.entries();
  }

  private SourcePosition position(Optional<Mark> mark) {
    return SyntaxErrors.position(file, mark);
  }
}
