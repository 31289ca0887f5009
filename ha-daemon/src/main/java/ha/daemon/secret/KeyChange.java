package ha.daemon.secret;

import ha.api.KeyRenewal;
import ha.api.KeyRenewed;
import ha.api.Refusal;
import ha.api.SecretStep;
import ha.core.call.DaemonError;
import ha.membership.links.KeyRing;
import ha.model.NodeName;
import ha.model.message.Fix;
import java.util.List;
import java.util.Map;

/**
 * Rotates the cluster key in three rounds: all nodes accept the new key, all encrypt with it, and
 * all delete the old keys. If the rotation is interrupted, every node can still decrypt all
 * traffic. Running it again from any node completes it.
 */
record KeyChange(NodeRequests nodes) {
  private static final Fix AGAIN =
      Fix.hactl("key", "rotate")
          .after("the cluster keeps working; fix the cause, then finish the rotation");

  KeyRenewed run(KeyRenewal wanted, byte[] fresh) throws Refusal {
    List<NodeName> present = present(wanted);
    Map<NodeName, String> letterboxes = nodes.letterboxes(present, new SecretStep.LookAtKeys());
    String key = KeyRing.of(fresh).names().getFirst();
    for (NodeName node : present) {
      String letter = SecretEncryption.seal(letterboxes.getOrDefault(node, ""), fresh);
      step(node, new SecretStep.AcceptKey(letter));
    }
    for (NodeName node : present) {
      step(node, new SecretStep.SealWithKey(key));
    }
    // A node that has rejoined has only the old key, and deleting that key would cut it off.
    if (!present(wanted).equals(present)) {
      throw new Refusal(
          DaemonError.KEY_ROTATION_INCOMPLETE,
          "the cluster's nodes changed during the rotation",
          AGAIN);
    }
    for (NodeName node : present) {
      step(node, new SecretStep.KeepOnlyKey(key));
    }
    return new KeyRenewed(key, present, wanted.without());
  }

  private void step(NodeName node, SecretStep step) throws Refusal {
    try {
      nodes.ask(node, step);
    } catch (Refusal e) {
      throw new Refusal(
          e.error().kind(),
          DaemonError.KEY_ROTATION_INCOMPLETE,
          "not all nodes have the new key yet: " + e.getMessage(),
          AGAIN);
    }
  }

  private List<NodeName> present(KeyRenewal wanted) throws Refusal {
    return NodeRequests.takingPart(nodes.status(), wanted.without(), "key");
  }
}
