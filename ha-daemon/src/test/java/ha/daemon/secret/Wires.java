package ha.daemon.secret;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeStatus;
import ha.api.Queries;
import ha.api.QueryString;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.daemon.alert.MailTrials;
import ha.jobs.NodeServices;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.snapshot.Standing;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Simulates the leader and the links between three nodes. The links can fail after any step. */
final class Wires {
  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");
  static final NodeName CAROL = new NodeName("carol");
  static final List<NodeName> ALL = List.of(ALICE, BOB, CAROL);
  static final MailTrials NO_MAIL = new MailTrials(ALICE, Path.of("/nonexistent"));

  final Map<NodeName, SecretCalls> calls = new TreeMap<>();
  final Map<NodeName, Standing> standings = new TreeMap<>();

  List<NodeName> witnesses = List.of();
  boolean quorum = true;

  /** Done after each step. */
  Runnable afterwards = () -> {};

  /** The number of steps that still succeed. The next request or its response is lost. */
  private int left = Integer.MAX_VALUE;

  private boolean onlyAnswerLost;

  void breakAfter(int steps, boolean answerOnly) {
    left = steps;
    onlyAnswerLost = answerOnly;
  }

  void mend() {
    left = Integer.MAX_VALUE;
  }

  synchronized CompletableFuture<ApiReply> carry(ApiCall call) {
    if (call.path().equals(Endpoints.STATUS.path())) {
      return CompletableFuture.completedFuture(ApiReply.ok(status()));
    }
    NodeName to = QueryString.read(call.query(), Queries.OfNode.class).node();
    ApiReply reply =
        ApiReply.failed(
            new ApiError(
                ApiError.Kind.TIMED_OUT, "no answer", "", "", Optional.empty(), List.of()));
    if (left > 0 || (left == 0 && onlyAnswerLost)) {
      ApiReply done =
          Routes.answerLocally(call, NodeServices.of(Objects.requireNonNull(calls.get(to))));
      reply = left > 0 ? done : reply;
    }
    left = left == Integer.MAX_VALUE ? left : left - 1;
    afterwards.run();
    return CompletableFuture.completedFuture(reply);
  }

  private ClusterStatus status() {
    List<NodeStatus> all =
        ALL.stream()
            .map(name ->
                new NodeStatus(
                    name,
                    standings.getOrDefault(name, Standing.MEMBER),
                    Optional.empty(),
                    Incarnation.UNKNOWN,
                    "",
                    false,
                    false,
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    new TreeMap<>(),
                    Optional.empty(),
                    Optional.empty()))
            .toList();
    return new ClusterStatus(
        Instant.EPOCH,
        "test",
        ALICE,
        Optional.of(ALICE),
        Term.NONE,
        new ClusterStatus.QuorumStatus(quorum, 3, 2, 3, "", Optional.empty()),
        1,
        Optional.empty(),
        false,
        true,
        all,
        witnesses,
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }
}
