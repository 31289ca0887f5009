package ha.core.api.replica;

import ha.api.FencePeerAnswer;
import ha.api.FencePeerRequest;
import ha.api.TakeoverStatus;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.OutdatedCause;
import java.util.List;
import java.util.Optional;

/** Answers the requests about replicas that this node's own records decide (ADR 11 and 13). */
public final class WritingAlone {
  private WritingAlone() {}

  /** Empty unless this node has durably recorded that it writes the device without that peer. */
  public static Optional<FencePeerAnswer> answer(
      ApiView view, NodeName askedAt, FencePeerRequest request) {
    if (request.peer().equals(view.self())
        && request.cause().equals(Optional.of(OutdatedCause.UNCLEAN_STOP))
        && view.intactVolumes().stream()
            .anyMatch(volume -> request.device().equals(Optional.of(volume.value())))) {
      return Optional.of(
          new FencePeerAnswer(
              FencePeerAnswer.Word.WAIT,
              0,
              "no mark is needed: the replica was disconnected before the reset"));
    }
    if (!askedAt.equals(view.self()) || request.device().isEmpty() || request.cause().isPresent()) {
      return Optional.empty();
    }
    String text = request.peer() + " can no longer take over: its takeover window has ended";
    return view.quorum()
        .takeover()
        .filter(status -> status.peer().equals(request.peer()))
        .map(TakeoverStatus::alone)
        .filter(alone ->
            view.definitions().map(Definitions::primitives).orElse(List.of()).stream()
                .filter(volume -> alone.contains(volume.id()))
                .anyMatch(volume -> ReplicaHandler.device(volume).equals(request.device())))
        .map(_ -> new FencePeerAnswer(FencePeerAnswer.Word.OUTDATED, 0, text));
  }
}
