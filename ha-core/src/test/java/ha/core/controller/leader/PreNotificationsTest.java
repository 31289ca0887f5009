package ha.core.controller.leader;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.executor.OperationRequest;
import ha.core.controller.Samples;
import ha.core.controller.Stage;
import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.CoreEvent.OperationEnded;
import ha.model.ResourceId;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.PlannedAction.Operation;
import ha.model.snapshot.OcfExitCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A new plan does not repeat a pre-notification that was already sent. */
final class PreNotificationsTest {
  private static final ResourceId DISK = new ResourceId("disk");
  private static final Operation TELLS = notification("web stops soon");
  private static final Operation LONG = Samples.operation(WEB, "stop", ALICE);
  private static final Operation STEP = Samples.operation(DISK, "stop", ALICE);

  private final Stage alice =
      new Stage(ALICE, Samples.yaml(List.of(ALICE), "resources:\n  web: {agent: dummy}\n"));

  private static Operation notification(String text) {
    Operation like = Samples.operation(DISK, "notify", ALICE);
    return new Operation(
        like.resource(),
        like.base(),
        like.agent(),
        like.operation(),
        like.node(),
        like.interval(),
        like.timeout(),
        like.timeOpen(),
        like.expectedExitCode(),
        like.parameters(),
        like.ownParameters(),
        new TreeMap<>(Map.of(Operation.NOTIFY_TYPE, "pre", "text", text)),
        Optional.empty(),
        Optional.empty(),
        0,
        false,
        like.reason());
  }

  /** Returns a plan whose last action waits for the notification and a slow operation. */
  private static Plan plan(Operation notification) {
    return new Plan(
        List.of(),
        List.of(),
        List.of(notification, LONG, STEP),
        List.of(new Plan.Ordering(0, 2), new Plan.Ordering(1, 2)),
        List.of());
  }

  private OperationRequest only(
      List<ControllerEffect> effects, String operation, ResourceId resource) {
    List<OperationRequest> found =
        Stage.runs(effects).stream()
            .filter(r ->
                r.action().operation().equals(operation) && r.action().resource().equals(resource))
            .toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  private List<ControllerEffect> ends(OperationRequest run, int exitCode) {
    PlannedAction.Operation action = run.action();
    return alice.step(
        new OperationEnded(
            Optional.of(run.operationId()), Samples.result(action, exitCode, Samples.EPOCH)));
  }

  private List<ControllerEffect> recomputesPlan() {
    int before = alice.decisions;
    List<ControllerEffect> effects =
        alice.commit(
            new LedgerEntry.AttributeChanged(
                Samples.EPOCH, ALICE, "load", Optional.of("" + before), "agent"));
    assertThat(alice.decisions).isGreaterThan(before);
    return effects;
  }

  private List<ControllerEffect> begins() {
    alice.plan = plan(TELLS);
    List<ControllerEffect> effects = alice.lead(ALICE);
    ends(only(effects, "notify", DISK), OcfExitCode.OK);
    return effects;
  }

  @Test
  void notificationIsNotRepeatedWhileItsOperationWaits() {
    List<ControllerEffect> begun = begins();
    assertThat(Stage.runs(recomputesPlan())).isEmpty();
    assertThat(Stage.runs(recomputesPlan())).isEmpty();

    only(ends(only(begun, "stop", WEB), OcfExitCode.OK), "stop", DISK);
  }

  @Test
  void changedNotificationIsSent() {
    begins();
    alice.plan = plan(notification("web stops later"));
    only(recomputesPlan(), "notify", DISK);
  }

  @Test
  void notificationIsRepeatedBeforeARetry() {
    List<ControllerEffect> begun = begins();
    OperationRequest step = only(ends(only(begun, "stop", WEB), OcfExitCode.OK), "stop", DISK);
    only(ends(step, OcfExitCode.GENERIC_ERROR), "notify", DISK);
  }

  @Test
  void notificationInFlightIsNotMistakenForAnother() {
    alice.plan = plan(TELLS);
    OperationRequest first = only(alice.lead(ALICE), "notify", DISK);
    alice.plan = plan(notification("web stops later"));
    OperationRequest second = only(recomputesPlan(), "notify", DISK);
    assertThat(second.action().environment()).containsEntry("text", "web stops later");

    assertThat(Stage.runs(ends(first, OcfExitCode.OK))).as("the second still runs").isEmpty();
  }
}
