package ha.setup;

import ha.model.yaml.syntax.YamlEdit;
import ha.setup.preflight.SetupCode;
import java.util.List;

/**
 * The second server of a running cluster joins without a vote, because the first one would
 * otherwise lose quorum before it could admit the second.
 */
public record SecondVote(String node) {
  String withheldIn(String text) throws SetupFailure {
    return edited(text, false);
  }

  /** Call this when the node is a member. */
  public String grantedIn(String text) throws SetupFailure {
    return edited(text, true);
  }

  private String edited(String text, boolean votes) throws SetupFailure {
    List<String> path = List.of("nodes", node, "votes");
    try {
      YamlEdit edit = YamlEdit.of(text).orElseThrow(() -> new YamlEdit.UnsafeEdit(path));
      return (votes ? edit.remove(path) : edit.put(path, "0")).text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID,
          "cannot change the votes of " + node + " without changing other settings",
          "hactl config edit");
    }
  }
}
