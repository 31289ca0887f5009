package ha.daemon.controller;

import ha.api.ProgressPage.Kind;
import ha.api.ProgressPage.ProgressEvent;
import ha.membership.agreement.AgreementEvent;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.LedgerEntry;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** One step of the controller: its moment, and its effects in the order wanted. */
final class Step {
  private final List<ControllerEffect> effects = new ArrayList<>();
  private final Queue<ControllerMessage> toSelf = new ArrayDeque<>();
  private final List<LedgerEntry> entries = new ArrayList<>();
  private final NodeName self;
  private final Now now;
  private long token;
  private int entriesAt;

  Step(NodeName self, Now now) {
    this.self = self;
    this.now = now;
  }

  Now now() {
    return now;
  }

  MonoTime mono() {
    return now.mono();
  }

  Instant wall() {
    return now.wall();
  }

  boolean mayAct() {
    return now.mayAct();
  }

  List<ControllerEffect> effects() {
    List<ControllerEffect> all = new ArrayList<>(effects);
    if (!entries.isEmpty()) {
      all.add(
          entriesAt, new ControllerEffect.ForAgreement(new AgreementEvent.Append(token, entries)));
    }
    return all;
  }

  /**
   * Entries for the ledger. Those of one step go as one batch, in the place and with the token of
   * the first: each batch costs every member a message and a write to its disk.
   *
   * @return the token of the batch
   */
  long append(long proposed, List<LedgerEntry> more) {
    if (entries.isEmpty()) {
      token = proposed;
      entriesAt = effects.size();
    }
    entries.addAll(more);
    return token;
  }

  void add(ControllerEffect effect) {
    effects.add(effect);
  }

  /** Messages to this node itself do not travel. */
  void send(NodeName to, ControllerMessage message) {
    if (to.equals(self)) {
      toSelf.add(message);
    } else {
      add(new CoreEffect.SendController(to, message));
    }
  }

  /** What this node has said to itself and not heard yet, oldest first. */
  Queue<ControllerMessage> toSelf() {
    return toSelf;
  }

  void say(String sentence) {
    add(new CoreEffect.Say(sentence));
  }

  void progress(
      Kind kind,
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      String text,
      String detail) {
    add(
        new ControllerEffect.Progress(
            new ProgressEvent(wall(), kind, resource, node, text, detail)));
  }
}
