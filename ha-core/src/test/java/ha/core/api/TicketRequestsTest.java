package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.api.Order.TicketOrder.State;
import ha.api.Refusal;
import ha.core.api.request.OperatorRequestHandler;
import ha.core.call.CallResult;
import ha.core.controller.plan.PlanInputs;
import ha.model.definition.Definitions;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whether this site may run what needs a ticket. */
final class TicketRequestsTest extends HandlerScene {
  private static final Instant LATER = AT.plus(Duration.ofHours(1));

  private final Definitions definitions =
      new YamlReader()
          .read(
              "test.yaml",
              YAML + "constraints:\n  - {ticket: north, resources: [web], loss-policy: stop}\n")
          .definitions()
          .orElseThrow();

  private CallResult take(String ticket, State state, Optional<Instant> until) {
    try {
      return new OperatorRequestHandler(leading(), definitions, "root@alice")
          .handle(new Order.TicketOrder(ticket, state, until, "test"));
    } catch (Refusal e) {
      return new CallResult.Refused(e.error());
    }
  }

  private List<LedgerEntry> entries(State state, Optional<Instant> until) {
    return switch (take("north", state, until)) {
      case CallResult.ToCommit taken -> taken.entries();
      case CallResult other -> throw new AssertionError(other);
    };
  }

  private void done(State state, Optional<Instant> until) {
    entries(state, until).forEach(this::commit);
  }

  @Test
  void anEndTimeInThePastIsRefused() {
    assertThat(take("north", State.GRANTED, Optional.of(AT.minusSeconds(60))))
        .isInstanceOfSatisfying(
            CallResult.Refused.class,
            refused -> assertThat(refused.error().message()).contains("is in the past"));
  }

  /** The decision for web, which runs on alice. */
  private Decision.Kind fate(Instant at) {
    PlanInputs inputs = PlanInputs.of(definitions, record, leading().leading().orElseThrow(), at);
    Plan decided = Scheduler.decide(inputs.definitions(), inputs.snapshot(), at);
    return decided.decisions().stream()
        .filter(d -> d.resource().equals(WEB))
        .map(Decision::kind)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void resourceRunsOnlyWhileItsTicketIsGranted() {
    assertThat(fate(AT)).isEqualTo(Decision.Kind.STOP);

    done(State.GRANTED, Optional.empty());
    assertThat(fate(AT)).isEqualTo(Decision.Kind.STAY);

    done(State.STANDBY, Optional.empty());
    assertThat(fate(AT)).isEqualTo(Decision.Kind.STOP);

    done(State.REVOKED, Optional.empty());
    assertThat(fate(AT)).isEqualTo(Decision.Kind.STOP);
    assertThat(entries(State.REVOKED, Optional.empty())).isEmpty();
  }

  @Test
  void isHeldNoLongerThanGranted() {
    done(State.GRANTED, Optional.of(LATER));

    assertThat(fate(LATER.minusSeconds(1))).isEqualTo(Decision.Kind.STAY);
    assertThat(fate(LATER.plusSeconds(1))).isEqualTo(Decision.Kind.STOP);
  }

  @Test
  void ticketThatNothingNeedsIsAMistake() {
    assertThat(take("nort", State.GRANTED, Optional.empty()))
        .isInstanceOfSatisfying(
            CallResult.Refused.class,
            refused -> {
              assertThat(refused.error().message()).contains("'nort'");
              assertThat(refused.error().remedy()).contains("north");
            });
  }
}
