package ha.setup;

import ha.model.NodeName;
import ha.setup.preflight.PreflightIssue;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The text of the definitions that a server is added to. */
public interface ClusterYaml {
  /** As it is. */
  String read() throws SetupFailure;

  /** Puts another text in its place. */
  void write(String text, String why) throws SetupFailure;

  /** What speaks against making a server of that name a node. */
  List<PreflightIssue> against(String node) throws SetupFailure;

  /** Whether a daemon holds them already, and so has the links' port. */
  boolean inForce();

  /** Whether a server of that name has been a node, and is away. */
  default boolean misses(String node) {
    return false;
  }

  /** The keys with which its nodes prove their names; none before they rely on them. */
  default SortedMap<NodeName, String> keys() {
    return new TreeMap<>();
  }

  /** Has the nodes know one more by its key; only called if they know {@link #keys}. */
  default void accept(String node, String key) {}
}
