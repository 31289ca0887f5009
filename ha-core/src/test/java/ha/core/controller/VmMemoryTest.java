package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.TypedVmScene.move;
import static ha.core.controller.TypedVmScene.refused;
import static ha.core.controller.TypedVmScene.restart;
import static ha.core.controller.TypedVmScene.standby;
import static ha.core.controller.TypedVmScene.start;
import static ha.core.controller.TypedVmScene.stop;
import static ha.core.controller.TypedVmScene.vm;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.FailoverReadiness;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.membership.agreement.Build;
import ha.model.ResourceId;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands, jobs and the verdict get "does it fit?" from the scheduler. */
final class VmMemoryTest {
  private static final ResourceId LOW = new ResourceId("low");
  private static final ResourceId HIGH = new ResourceId("high");

  /** Each server has room for only one of the two. */
  private static TypedVmScene twoLargeVms() {
    return new TypedVmScene(vm("high", 10, ALICE, "priority: 10") + vm("low", 10, BOB, ""));
  }

  @Test
  void aMoveToAFullServerIsRefusedWhateverThePriority() {
    TypedVmScene scene = twoLargeVms();

    for (Order order : List.of(move("high"), move("high", BOB))) {
      assertThat(refused(RequestError.MOVE_TARGET_UNAVAILABLE, () -> scene.order(order)).message())
          .contains("memory", "low");
    }
  }

  @Test
  void aMoveAgainstAMandatoryRuleIsRefused() {
    var scene =
        new TypedVmScene(
            vm("web", 2, ALICE, "")
                + vm("db", 2, BOB, "")
                + "constraints:\n  - apart: [web, db]\n");

    assertThat(
            refused(RequestError.MOVE_TARGET_UNAVAILABLE, () -> scene.order(move("web", BOB)))
                .message())
        .contains("must not run with db");
  }

  @Test
  void aStandbyNamesTheVmThatMakesRoom() throws Refusal {
    TypedVmScene scene = twoLargeVms();

    PlanSummary preview = scene.preview(standby(ALICE, true));
    assertThat(preview.leftOff())
        .singleElement()
        .matches(off -> off.vm().equals(LOW) && off.displaced());
    refused(
        RequestError.CLUSTER_STATE_CHANGED,
        () -> scene.order(new OrderRequest(standby(ALICE, true), Optional.of(List.of()))));

    scene.cluster.story.clear();
    scene.order(OrderRequest.previewed(standby(ALICE, true), preview));

    assertThat(List.of(scene.nodeOf("high"), scene.nodeOf("low"))).containsExactly("bob", "");
    assertThat(scene.cluster.story).noneMatch(event -> event.text().startsWith("start high"));
    assertThat(scene.cluster.record().override("displace/low")).isEmpty();
  }

  /** high waits for room, beside low on the only server that is available. */
  private static TypedVmScene highWaits() throws Refusal {
    TypedVmScene scene = twoLargeVms();
    scene.order(stop("high"));
    scene.order(standby(ALICE, true));
    scene.cluster.commit(
        new LedgerEntry.OverrideLifted(scene.cluster.wall(), "target-role/high", "test", ""));
    scene.run();
    assertThat(scene.nodeOf("high")).isEmpty();
    return scene;
  }

  @Test
  void onlyTheStartOfAWaitingVmDisplacesAnother() throws Refusal {
    TypedVmScene scene = highWaits();

    assertThat(scene.preview(start("low")).leftOff()).isEmpty();
    assertThat(
            scene
                .apply(scene.edit("stickiness: 1000", "stickiness: 2000").asDryRun())
                .plan()
                .leftOff())
        .isEmpty();
    refused(
        RequestError.OTHER_VM_INTERRUPTED,
        () -> scene.order(new OrderRequest(start("high"), Optional.of(List.of()))));

    assertThat(scene.order(start("high"))).endsWith("this leaves low off");
    assertThat(List.of(scene.nodeOf("high"), scene.nodeOf("low"))).containsExactly("bob", "");
  }

  @Test
  void noVmIsDisplacedBeforeTheUpgradeIsFinished() throws Refusal {
    TypedVmScene scene = highWaits();
    scene.format = Build.OLDEST;

    scene.order(start("high"));

    assertThat(scene.nodeOf("low")).isEqualTo("bob");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aConfigurationDisplacesOnlyTheVmsThatItsRequestNames(boolean confirmed) throws Refusal {
    var scene =
        new TypedVmScene(
            vm("high", 10, BOB, "priority: 10, avoids: {alice: never}, target-role: stopped")
                + vm("low", 10, BOB, "avoids: {alice: never}"));
    ApplyRequest request = scene.edit(", target-role: stopped", "");

    PlanSummary preview = scene.apply(request.asDryRun()).plan();
    assertThat(preview.displaced()).containsExactly(LOW);
    assertThat(preview.failures()).singleElement().asString().startsWith("low shuts down");

    scene.apply(confirmed ? request.displacing(preview.displaced()) : request);
    assertThat(scene.nodeOf(confirmed ? "high" : "low")).isEqualTo("bob");
    assertThat(scene.nodeOf(confirmed ? "low" : "high")).isEmpty();
  }

  @Test
  void aRestartOnAnOvercommittedServerIsRefused() throws Refusal {
    TypedVmScene scene = twoLargeVms();
    scene.order(restart("low"));
    scene.memory(BOB, 8);
    scene.run();

    assertThat(
            refused(RequestError.VM_WOULD_NOT_START, () -> scene.order(restart("low"))).message())
        .startsWith("low would not start again")
        .contains("memory");
    refused(RequestError.VM_WOULD_NOT_START, () -> scene.checkJob("low", scene.yaml, true));
    assertThat(scene.nodeOf("low")).isEqualTo("bob");
  }

  @Test
  void aJobWarnsOfANewOrLargerVmThatDoesNotFit() throws Refusal {
    var scene = new TypedVmScene(vm("web", 4, ALICE, "") + vm("db", 5, BOB, ""));
    IntFunction<String> larger = gib -> scene.yaml.replace("memory: 4G", "memory: " + gib + "G");
    IntFunction<String> added = gib -> scene.yaml + vm("mail", gib, ALICE, "");

    assertThat(scene.checkJob("web", larger.apply(9), true)).isEmpty();
    assertThat(scene.checkJob("mail", added.apply(5), false)).isEmpty();
    assertThat(scene.checkJob("web", larger.apply(12), true))
        .hasSize(2)
        .allMatch(text -> text.contains("not all VMs fit"));
    assertThat(scene.checkJob("mail", added.apply(8), false))
        .isNotEmpty()
        .allMatch(text -> text.contains("not all VMs fit"));
    assertThat(scene.checkJob("mail", added.apply(20), false))
        .singleElement()
        .asString()
        .startsWith("mail would not start");
    assertThat(scene.checkJob("web", larger.apply(20), false))
        .first()
        .asString()
        .startsWith("After a shutdown, web would not start again");
    refused(RequestError.VM_WOULD_NOT_START, () -> scene.checkJob("web", larger.apply(20), true));
  }

  @Test
  void newVmsThatFitOnlyOneByOneAreAPredictedFailure() throws Refusal {
    var scene = new TypedVmScene(vm("web", 10, ALICE, ""));
    String one = vm("a", 10, BOB, "");

    assertThat(scene.apply(scene.edit("vms:\n", "vms:\n" + one).asDryRun()).plan().failures())
        .isEmpty();
    assertThat(
            scene
                .apply(scene.edit("vms:\n", "vms:\n" + one + vm("b", 10, BOB, "")).asDryRun())
                .plan()
                .failures())
        .singleElement()
        .asString()
        .contains("would not start", "memory");
  }

  @Test
  void theVerdictNamesTheVmsThatAFailoverCannotStartOrStops() {
    List<FailoverReadiness.PredictedLoss> losses =
        twoLargeVms().status().failover().orElseThrow().losses();

    assertThat(losses.getFirst().displaced()).containsExactly(LOW);
    assertThat(losses.getFirst().affected()).doesNotContain(HIGH);
    assertThat(losses.getFirst().text())
        .startsWith("if alice fails, low would be stopped for a VM with a higher priority");
    assertThat(losses.getLast().text())
        .startsWith("if bob fails, low would stay down")
        .contains("memory");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOfferedMemoryFitsAndOneMoreMibDoesNot(boolean measured) throws Refusal {
    var scene = new TypedVmScene(vm("web", 4, ALICE, "") + vm("db", 2, BOB, ""));
    if (measured) {
      scene.memory(BOB, 12);
    } else {
      scene.apply(scene.edit("fence: [b]", "fence: [b], utilization: {memory: 12GiB}"));
    }
    scene.run();
    long mib = scene.status().protection().orElseThrow().spareMemoryBytes().orElseThrow() >> 20;
    String added = scene.yaml + vm("mail", 77, ALICE, "");

    assertThat(mib).isBetween(5L << 10, 6L << 10);
    assertThat(scene.checkJob("mail", added.replace("77G", mib + "M"), false)).isEmpty();
    assertThat(scene.checkJob("mail", added.replace("77G", (mib + 1) + "M"), false)).isNotEmpty();
    assertThat(twoLargeVms().status().protection().orElseThrow().spareMemoryBytes().orElseThrow())
        .isNegative();
  }
}
