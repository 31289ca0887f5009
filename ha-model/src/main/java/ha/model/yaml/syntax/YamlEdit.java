package ha.model.yaml.syntax;

import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Changes a few words in a file that a person has written, and leaves its comments and layout
 * alone. The text must be YAML that {@link ha.model.yaml.YamlReader} has read.
 */
public final class YamlEdit {
  private final String text;

  private YamlEdit(String text) {
    this.text = text;
  }

  /**
   * Adds {@code key: value} behind the others of a mapping, which is made if the file has none.
   *
   * @param mapping its key in the file
   * @param value as it is to be written
   */
  public static String add(String text, String mapping, String key, String value) {
    return new YamlEdit(text).add(mapping, key, value);
  }

  /** A text as it is to be written where a single value belongs. */
  public static String value(String text) {
    return Emitter.scalar(text);
  }

  /** Writes another value at that path of keys; without any there, the text is as it was. */
  public static String replace(String text, List<String> path, String value) {
    YamlEdit edit = new YamlEdit(text);
    Optional<Node> at = Optional.of(edit.root());
    for (String key : path) {
      at = at.flatMap(node -> tuple(node, key)).map(NodeTuple::getValueNode);
    }
    return at.map(node -> edit.spliced(start(node), edit.end(node), value)).orElse(text);
  }

  private Node root() {
    LoadSettings settings = LoadSettings.builder().setAllowDuplicateKeys(true).build();
    return new Composer(settings, new BoundedParser(settings, text)).getSingleNode().orElseThrow();
  }

  private static Optional<NodeTuple> tuple(Node node, String key) {
    return node instanceof MappingNode mapping
        ? mapping.getValue().stream()
            .filter(t -> t.getKeyNode() instanceof ScalarNode k && k.getValue().equals(key))
            .findFirst()
        : Optional.empty();
  }

  private String add(String mapping, String key, String value) {
    String entry = key + ": " + value;
    Optional<NodeTuple> found = tuple(root(), mapping);
    if (found.isEmpty()) {
      return text.stripTrailing() + "\n\n" + mapping + ":\n  " + entry + "\n";
    }
    if (!(found.get().getValueNode() instanceof MappingNode there) || there.getValue().isEmpty()) {
      int from = end(found.get().getKeyNode());
      int to = Math.max(from, end(found.get().getValueNode()));
      return spliced(from, to, ":\n  " + entry);
    }
    int end = end(there.getValue().getLast());
    if (there.getFlowStyle() == FlowStyle.FLOW) {
      return spliced(end, end, ", " + entry);
    }
    int lineEnd = text.indexOf('\n', end);
    int at = lineEnd < 0 ? text.length() : lineEnd;
    Node first = there.getValue().getFirst().getKeyNode();
    String indent = " ".repeat(first.getStartMark().map(Mark::getColumn).orElse(2));
    return spliced(at, at, "\n" + indent + entry);
  }

  private String spliced(int from, int to, String words) {
    return text.substring(0, from) + words + text.substring(to);
  }

  private static int start(Node node) {
    return node.getStartMark().map(Mark::getIndex).orElseThrow();
  }

  /** Behind the last character that belongs to an entry; an alias stands for what is elsewhere. */
  private int end(NodeTuple tuple) {
    return Math.max(end(tuple.getKeyNode()), end(tuple.getValueNode()));
  }

  /** Behind the last character: a block is said to last until the next begins. */
  private int end(Node node) {
    if (node instanceof CollectionNode<?> all
        && all.getFlowStyle() == FlowStyle.BLOCK
        && !all.getValue().isEmpty()) {
      return switch (all) {
        case MappingNode mapping -> end(mapping.getValue().getLast());
        case SequenceNode sequence -> end(sequence.getValue().getLast());
        default -> throw new IllegalStateException("unknown " + all.getNodeType());
      };
    }
    int end = node.getEndMark().map(Mark::getIndex).orElseThrow();
    while (end > 0 && Character.isWhitespace(text.charAt(end - 1))) {
      end--;
    }
    return end;
  }
}
