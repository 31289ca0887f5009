package ha.core.api.view;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.util.List;

/** The states of one of two nodes after {@code takeover-window} has ended. */
public interface TakeoverProblems {
  /** The ways to start the volumes of a peer that may have written alone. */
  static List<Fix> afterExpiry(NodeName peer, Fix takeover) {
    return List.of(
        Fix.advice("start " + peer + " or repair the network; no data is lost"), takeover);
  }

  /** This node has resumed its writes, but has no quorum. */
  record ContinuingAlone(NodeName peer, List<ResourceId> volumes, String cause)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "this node writes to %s without %s, so new data has only one copy; %s"
                  .formatted(Phrases.list(volumes), peer, cause))
          .next(
              "the VMs on these volumes are kept running, but nothing else is started until %s rejoins or is confirmed off"
                  .formatted(peer))
          .needsAction(true);
    }
  }

  /** The peer was not confirmed off in time, and may have newer data. */
  record TakeoverExpired(NodeName peer, String loss) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(peer + " was not confirmed off within the takeover window: " + loss)
          .next("this node no longer fences " + peer + ", and waits for it to rejoin")
          .needsAction(true);
    }
  }
}
