package ha.core;

import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.fencing.device.Target;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.plan.PlannedAction.FenceMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The newest confirmed fence of each node. If the term ends before a confirmation is recorded, the
 * next term asks for the same fence again, which would cut the power of a booting node.
 */
final class CompletedFences {
  private final Map<NodeName, Completed> newest = new HashMap<>();

  private static final class Completed {
    private final long request;
    private final Incarnation incarnation;
    private final FenceProgress.OffConfirmed off;
    private Optional<FenceProgress> end = Optional.empty();

    /** The later request that waits for the end of this one. */
    private Optional<Long> repeatedAs = Optional.empty();

    Completed(long request, Incarnation incarnation, FenceProgress.OffConfirmed off) {
      this.request = request;
      this.incarnation = incarnation;
      this.off = off;
    }
  }

  /**
   * Notes the progress of a fence of that node; returns it for a request that repeats the fence.
   */
  Optional<CoreEvent.FenceProgressed> note(Target target, CoreEvent.FenceProgressed e) {
    NodeName node = target.node();
    if (e.progress() instanceof FenceProgress.OffConfirmed off) {
      newest.put(node, new Completed(e.request(), target.incarnation(), off));
      return Optional.empty();
    }
    Completed fence = newest.get(node);
    if (fence == null || fence.request != e.request()) {
      return Optional.empty();
    }
    fence.end = Optional.of(e.progress());
    return fence.repeatedAs.map(request -> new CoreEvent.FenceProgressed(request, e.progress()));
  }

  /** The progress so far if this request repeats a confirmed fence; otherwise empty. */
  List<FenceProgress> repeat(CoreEffect.Fence e) {
    Completed fence = newest.get(e.node());
    if (fence == null
        || e.mode() != FenceMode.REBOOT
        || !e.incarnation().equals(fence.incarnation)) {
      return List.of();
    }
    fence.repeatedAs = Optional.of(e.request());
    List<FenceProgress> progress = new ArrayList<>(List.of(fence.off));
    fence.end.ifPresent(progress::add);
    return List.copyOf(progress);
  }
}
