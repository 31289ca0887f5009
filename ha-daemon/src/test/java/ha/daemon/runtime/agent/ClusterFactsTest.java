package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.ClusterPicture;
import ha.agents.ClusterView.Declaration;
import ha.agents.ClusterView.Facts;
import ha.agents.command.MonoClock;
import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.FencePeerAnswer;
import ha.api.FencePeerAnswer.Word;
import ha.api.FencePeerRequest;
import ha.api.NodeAttributes;
import ha.api.NodeStatus;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Instance;
import ha.api.ResourceStatus.State;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.host.view.HostView;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Term;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Agents get the same status as API clients. */
final class ClusterFactsTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");

  /** An offline witness. */
  private static final NodeName CAROL = new NodeName("carol");

  private Optional<NodeName> leader = Optional.of(BOB);
  private boolean answers = true;
  private Standing bob = Standing.MEMBER;
  private List<ResourceId> kept = List.of();

  private List<OverrideFact> orders = List.of();

  /** The operation in progress on alice's instance. */
  private Optional<String> changing = Optional.empty();

  private CompletableFuture<ApiReply> answer(ApiCall call) {
    if (!answers) {
      ApiError error =
          new ApiError(
              ApiError.Kind.NO_QUORUM, "there is no leader", "", "", Optional.empty(), List.of());
      return CompletableFuture.completedFuture(ApiReply.failed(error));
    }
    if (call.path().equals(Endpoints.FENCE_PEER.path())) {
      boolean again = Json.read(call.body(), FencePeerRequest.class).epoch().isPresent();
      Word word = again ? Word.OUTDATED : Word.WAIT;
      return CompletableFuture.completedFuture(ApiReply.ok(new FencePeerAnswer(word, 5, "")));
    }
    Object body =
        call.path().equals(Endpoints.STATUS.path())
            ? status()
            : new NodeAttributes(
                new TreeMap<>(
                    Map.of(
                        BOB,
                        new TreeMap<>(
                            Map.of(
                                "pingd",
                                "200",
                                LastingAttributes.named("data-status"),
                                "LATEST")))));
    return CompletableFuture.completedFuture(ApiReply.ok(body));
  }

  private NodeStatus node(NodeName name, Standing standing) {
    return new NodeStatus(
        name,
        standing,
        Optional.empty(),
        new Incarnation(1),
        "",
        false,
        false,
        List.of(),
        List.of(),
        Optional.empty(),
        name.equals(BOB) ? kept : List.of(),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty());
  }

  private static Instance copy(int number, NodeName node, State state, Optional<String> operation) {
    return new Instance(
        new ResourceId("db:" + number),
        Optional.of(node),
        state,
        operation.map(o ->
            new ResourceStatus.InFlight(
                o, Instant.EPOCH, Optional.empty(), Optional.empty(), Optional.empty())));
  }

  private ClusterStatus status() {
    return new ClusterStatus(
        Instant.EPOCH,
        "test",
        ALICE,
        leader,
        new Term(3),
        new ClusterStatus.QuorumStatus(true, 2, 2, 2, "", Optional.empty()),
        1,
        Optional.empty(),
        false,
        true,
        List.of(node(ALICE, Standing.MEMBER), node(BOB, bob), node(CAROL, Standing.LOST)),
        List.of(CAROL),
        List.of(
            new ResourceStatus(
                new ResourceId("db-clone"),
                ResourceStatus.Kind.PROMOTABLE_CLONE,
                "ocf:heartbeat:pgsql",
                Role.PROMOTED,
                true,
                "",
                List.of(
                    copy(0, BOB, State.PROMOTED, Optional.empty()),
                    copy(1, ALICE, State.UNPROMOTED, changing)),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty())),
        orders,
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  @Test
  void viewHasNodesAttributesAndInstances() {
    ClusterPicture picture = view().picture().orElseThrow();
    assertThat(picture.nodes()).containsOnlyKeys(ALICE, BOB);
    assertThat(picture.quorate()).isTrue();
    assertThat(picture.leader()).contains(BOB);
    assertThat(picture.attribute(BOB, "pingd")).contains("200");
    assertThat(picture.attribute(BOB, "data-status")).contains("LATEST");
    assertThat(picture.copies())
        .extracting(c -> c.base() + " " + c.node() + " " + c.promoted())
        .containsExactly("db bob true", "db alice false");
  }

  @Test
  void instanceIsPresentUntilItIsBeingStopped() {
    assertThat(view().facts().present(new ResourceId("db:1")))
        .containsExactlyInAnyOrder(ALICE, BOB);
    changing = Optional.of("stop");
    assertThat(view().facts().present(new ResourceId("db"))).containsExactly(BOB);
  }

  /** The replica on alice cannot be promoted, so no node needs to wait for it. */
  @Test
  void outdatedReplicaIsNotPresentUnlessItIsPromoted() {
    orders = List.of(behind(ALICE), behind(BOB));
    Facts facts = view().facts();
    assertThat(facts.present(new ResourceId("db"))).containsExactly(BOB);
    assertThat(facts.behind("db")).hasValue(3);
  }

  private static OverrideFact behind(NodeName node) {
    return new OverrideFact(
        new ReplicaBehind(new ResourceId("db"), node, 3), Instant.EPOCH, "cluster", "");
  }

  @Test
  void outdatedMarkTakesEffectOnceTheClusterConfirmsIt() {
    ClusterFacts facts = view();
    Declaration first = facts.declareBehind("r0", BOB, Optional.empty(), Duration.ZERO);
    assertThat(first.inForce()).isFalse();
    assertThat(facts.declareBehind("r0", BOB, first.epoch(), Duration.ZERO).inForce()).isTrue();
    answers = false;
    assertThat(facts.declareBehind("r0", BOB, first.epoch(), Duration.ZERO))
        .isEqualTo(new Declaration(Optional.empty(), false, "there is no leader"));
  }

  /** A witness runs no resources, so agents need not wait until it is off. */
  @Test
  void witnessIsHiddenFromAgents() {
    assertThat(view().facts().nodes()).containsOnlyKeys(ALICE, BOB);
  }

  @Test
  void nodeThatLeftWithRunningResourcesIsNeitherOffNorLost() {
    leader = Optional.of(ALICE);
    bob = Standing.LEFT;
    assertThat(view().facts().nodes()).containsEntry(BOB, Standing.LEFT);
    kept = List.of(new ResourceId("images"));
    assertThat(view().facts().nodes()).containsEntry(BOB, Standing.LEAVING);
    assertThat(view().picture().orElseThrow().nodes())
        .as("what scripts are told")
        .containsEntry(BOB, Standing.LOST);
    bob = Standing.LOST;
    assertThat(view().facts().nodes())
        .as("its maintenance is over")
        .containsEntry(BOB, Standing.LOST);
  }

  @Test
  void withoutALeaderOrAnAnswerNothingIsKnown() {
    leader = Optional.empty();
    assertThat(view().picture()).isEmpty();
    assertThat(view().facts()).isEqualTo(Facts.UNKNOWN);
    leader = Optional.of(BOB);
    answers = false;
    assertThat(view().picture()).isEmpty();
  }

  private ClusterFacts view() {
    return new ClusterFacts(
        ALICE,
        this::answer,
        () -> ClusterRecord.EMPTY,
        Optional::empty,
        Optional::empty,
        new HostView(MonoClock.SYSTEM),
        _ -> false);
  }
}
