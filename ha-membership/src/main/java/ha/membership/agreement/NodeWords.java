package ha.membership.agreement;

import ha.model.NodeName;
import java.util.Collection;
import java.util.stream.Collectors;

/** Several nodes in a sentence that the status shows. */
final class NodeWords {
  private NodeWords() {}

  static String all(Collection<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).collect(Collectors.joining(" and "));
  }

  static String any(Collection<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).collect(Collectors.joining(" or "));
  }
}
