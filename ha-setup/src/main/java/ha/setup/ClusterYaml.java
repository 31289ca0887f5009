package ha.setup;

import ha.model.NodeName;
import ha.model.vm.VmRecord;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The configuration to which a server is added. */
public interface ClusterYaml {
  String read() throws SetupFailure;

  /** Fails if someone else has changed the configuration since the change was made from it. */
  void write(YamlChange change, String why) throws SetupFailure;

  /** A new configuration text, and the one that it was made from. */
  record YamlChange(String before, String after) {
    /**
     * Fails unless {@code current} is the text that this change was made from.
     *
     * @param origin states who has written {@code current}
     * @param review how the user can see that change
     */
    public void requireBase(String current, String origin, String review) throws SetupFailure {
      if (current.equals(before)) {
        return;
      }
      // The lines themselves could contain a secret.
      int line = Arrays.mismatch(before.split("\n", -1), current.split("\n", -1)) + 1;
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID,
          ("the configuration was changed during the setup, and this step would have reverted that:"
                  + " %s, and the first difference is in line %d")
              .formatted(origin, line),
          review + "; then repeat the command");
    }
  }

  /** Makes a new configuration text from the current one. */
  interface YamlEditor {
    String edit(String before) throws SetupFailure;
  }

  /** Edits the current text, and writes it if that has changed it. */
  default void change(String why, YamlEditor editor) throws SetupFailure {
    String before = read();
    String after = editor.edit(before);
    if (!after.equals(before)) {
      write(new YamlChange(before, after), why);
    }
  }

  /** The reasons against adding a node with this name. */
  List<PreflightIssue> against(String node) throws SetupFailure;

  /** True if a daemon already runs this configuration, and therefore uses the cluster port. */
  boolean inForce();

  /** True if a node with this name has been a member and is now offline. */
  default boolean misses(String node) {
    return false;
  }

  /** The public node keys; empty if the cluster does not use node keys yet. */
  default SortedMap<NodeName, String> keys() {
    return new TreeMap<>();
  }

  /** Makes the nodes accept a new node's key. Called only if {@link #keys} is not empty. */
  default void accept(String node, String key) {}

  /** The VMs that the new server must be able to run. */
  default List<VmRecord> vms() {
    return List.of();
  }

  /** The name of the node whose entry this server takes over, if it has another name. */
  default Optional<String> formerName() {
    return Optional.empty();
  }
}
