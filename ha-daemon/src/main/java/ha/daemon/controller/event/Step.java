package ha.daemon.controller.event;

import ha.api.ProgressPage.Kind;
import ha.api.ProgressPage.ProgressEvent;
import ha.daemon.controller.state.Now;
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
public final class Step {
  private final List<ControllerEffect> effects = new ArrayList<>();
  private final Queue<ControllerMessage> toSelf = new ArrayDeque<>();
  private final List<LedgerEntry> entries = new ArrayList<>();
  private final NodeName self;
  private final Now now;
  private long token;
  private int entriesAt;

  public Step(NodeName self, Now now) {
    this.self = self;
    this.now = now;
  }

  public Now now() {
    return now;
  }

  public MonoTime mono() {
    return now.mono();
  }

  public Instant wall() {
    return now.wall();
  }

  public boolean mayAct() {
    return now.mayAct();
  }

  public List<ControllerEffect> effects() {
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
  public long append(long proposed, List<LedgerEntry> more) {
    if (entries.isEmpty()) {
      token = proposed;
      entriesAt = effects.size();
    }
    entries.addAll(more);
    return token;
  }

  public void add(ControllerEffect effect) {
    effects.add(effect);
  }

  /** Messages to this node itself do not travel. */
  public void send(NodeName to, ControllerMessage message) {
    if (to.equals(self)) {
      toSelf.add(message);
    } else {
      add(new CoreEffect.SendController(to, message));
    }
  }

  /** What this node has said to itself and not heard yet, oldest first. */
  public Queue<ControllerMessage> toSelf() {
    return toSelf;
  }

  public void say(String sentence) {
    add(new CoreEffect.Say(sentence));
  }

  public void progress(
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
