package ha.daemon.secret;
import ha.model.message.Fix;
import ha.daemon.call.DaemonError;

import ha.api.ApiError.Kind;
import ha.api.KeyRenewal;
import ha.api.KeyRenewed;
import ha.api.Refusal;
import ha.api.SecretStep;
import ha.membership.links.KeyRing;
import ha.model.NodeName;
import java.util.List;
import java.util.Map;

/**
 * Gives all nodes another key, in three rounds: all accept it, all seal with it, all forget the
 * others. Wherever this is broken off, every node opens what any other seals; and doing it again,
 * from whichever node, ends it.
 */
record KeyChange(Nodes nodes) {
  private static final Fix AGAIN = Fix.hactl("key", "rotate").after("the cluster keeps working; fix the cause, then finish the rotation");

  KeyRenewed run(KeyRenewal wanted, byte[] fresh) throws Refusal {
    List<NodeName> present = present(wanted);
    Map<NodeName, String> letterboxes = nodes.letterboxes(present, new SecretStep.LookAtKeys());
    String key = KeyRing.of(fresh).names().getFirst();
    for (NodeName node : present) {
      String letter = Letterbox.seal(letterboxes.getOrDefault(node, ""), fresh);
      step(node, new SecretStep.AcceptKey(letter));
    }
    for (NodeName node : present) {
      step(node, new SecretStep.SealWithKey(key));
    }
    // Who is back has the old key only, and would be lost with it.
    if (!present(wanted).equals(present)) {
      throw new Refusal(Kind.CONFLICT, DaemonError.KEY_ROTATION_INCOMPLETE, "the cluster's nodes changed during the rotation", AGAIN);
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
      throw new Refusal(e.error().kind(), DaemonError.KEY_ROTATION_INCOMPLETE, "not all nodes have the new key yet: " + e.getMessage(), AGAIN);
    }
  }

  private List<NodeName> present(KeyRenewal wanted) throws Refusal {
    return Nodes.takingPart(nodes.status(), wanted.without(), "key");
  }
}
