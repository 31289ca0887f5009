package ha.daemon.controller;

import ha.api.ProgressPage.Kind;
import ha.api.ProgressPage.ProgressEvent;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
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
  private final NodeName self;
  private final Now now;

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
    return effects;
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
