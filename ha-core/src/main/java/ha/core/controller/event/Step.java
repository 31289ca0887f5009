package ha.core.controller.event;

import ha.api.ProgressPage.Kind;
import ha.api.ProgressPage.ProgressEvent;
import ha.core.controller.state.Now;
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

/** The time of one controller step, and its effects in order. */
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
   * Appends log entries. All entries of a step form one batch, with the position and token of the
   * first call, because each batch costs every member a message and a disk write.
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

  /** Messages to this node are queued locally. */
  public void send(NodeName to, ControllerMessage message) {
    if (to.equals(self)) {
      toSelf.add(message);
    } else {
      add(new CoreEffect.SendController(to, message));
    }
  }

  /** The undelivered messages from this node to itself, oldest first. */
  public Queue<ControllerMessage> toSelf() {
    return toSelf;
  }

  public void log(String sentence) {
    add(new CoreEffect.Log(sentence));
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
