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

import ha.api.ApiError;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.model.ResourceId;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No request leaves a VM off by surprise. */
final class VmRequestGuardTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final String ADDRESS = "cloud-init: {address: 10.0.0.5/24}";

  private static TypedVmScene webNeedsDb() {
    return new TypedVmScene(vm("db", 2, ALICE, "") + vm("web", 2, ALICE, "depends-on: db"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "web-disk"})
  void aMoveWithoutATargetIsRefused(String resource) throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, BOB, ""));
    scene.order(standby(ALICE, true));

    refused(RequestError.MOVE_TARGET_UNAVAILABLE, () -> scene.preview(move(resource)));
    ApiError error =
        refused(RequestError.MOVE_TARGET_UNAVAILABLE, () -> scene.order(move(resource)));

    assertThat(error.message()).startsWith("cannot move web: alice: the node is on standby");
    assertThat(error.fixes()).contains(Fix.hactl("unstandby", ALICE));
    assertThat(scene.nodeOf("web")).isEqualTo("bob");
  }

  @Test
  void aMoveNamesTheOtherVmsThatMigrate() throws Refusal {
    assertThat(webNeedsDb().order(move("db", BOB))).endsWith("; web also migrates, to bob");
  }

  @Test
  void aMoveToABannedServerIsRefused() {
    var scene = new TypedVmScene(vm("web", 2, ALICE, "avoids: {bob: never}"));

    assertThat(
            refused(RequestError.MOVE_TARGET_UNAVAILABLE, () -> scene.order(move("web", BOB)))
                .message())
        .contains("cannot move web to bob", "avoids: {bob: never}");
  }

  @Test
  void aMoveNeedsAUsableReplicaOnItsTarget() throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, ALICE, ""));
    scene.attribute(BOB, "promotion-web-disk", "-INFINITY");
    scene.run();

    refused(RequestError.MOVE_TARGET_UNAVAILABLE, () -> scene.order(move("web", BOB)));

    scene.attribute(BOB, "promotion-web-disk", "10000");
    scene.order(move("web", BOB));
    assertThat(scene.nodeOf("web")).isEqualTo("bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster", "node", "vm"})
  void aCommandInMaintenanceIsRefusedAndDoesNotFireLater(String scope) throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, ALICE, ""));
    scene.order(maintenance(scope, true));

    for (Order order :
        List.of(move("web"), move("web", BOB), restart("web"), stop("web"), stop("web-disk"))) {
      assertThat(refused(RequestError.VM_NOT_MANAGED, () -> scene.order(order)).fixes())
          .anyMatch(fix -> fix.isHactl("maintenance", "off"));
    }
    refused(RequestError.VM_NOT_MANAGED, () -> scene.checkJob("web", scene.yaml, true));
    scene.cluster.story.clear();
    scene.order(maintenance(scope, false));

    assertThat(scene.cluster.story).noneMatch(event -> event.text().startsWith("stop "));
    assertThat(scene.nodeOf("web")).isEqualTo("alice");
  }

  @Test
  void aStartInMaintenanceIsRefused() throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, ALICE, ""));
    scene.order(stop("web"));
    scene.order(maintenance("cluster", true));

    refused(RequestError.VM_NOT_MANAGED, () -> scene.order(start("web")));
    assertThat(scene.order(stop("web"))).as("it has no later effect").contains("stopped");
  }

  @Test
  void theMaintenanceOfTheOtherServerBlocksOnlyAMove() throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, BOB, ""));
    scene.order(maintenance("node", true));

    refused(RequestError.MOVE_TARGET_UNAVAILABLE, () -> scene.order(move("web", ALICE)));
    scene.order(stop("web"));
    assertThat(scene.nodeOf("web")).isEmpty();
  }

  private static Order maintenance(String scope, boolean on) {
    return new Order.MaintenanceOrder(
        Optional.of(ALICE).filter(_ -> scope.equals("node")),
        Optional.of(WEB).filter(_ -> scope.equals("vm")),
        on,
        Optional.empty(),
        "");
  }

  @Test
  void aStopNamesTheOtherVmsThatStayOff() throws Refusal {
    TypedVmScene scene = webNeedsDb();

    PlanSummary preview = scene.preview(stop("db"));

    assertThat(preview.leftOff()).extracting(PlanSummary.VmLeftOff::vm).containsExactly(WEB);
    assertThat(preview.risks())
        .singleElement()
        .asString()
        .startsWith("web shuts down and stays off")
        .contains("db");
    assertThat(scene.preview(stop("web")).risks()).isEmpty();
    assertThat(scene.order(OrderRequest.previewed(stop("db"), preview)))
        .endsWith("this leaves web off");
    assertThat(scene.nodeOf("web")).isEmpty();
  }

  @Test
  void aRequestInterruptsOnlyTheVmsThatItNamesOrAccepts() throws Refusal {
    TypedVmScene scene = webNeedsDb();

    for (Order order : List.of(stop("db"), restart("db"))) {
      var request = new OrderRequest(order, Optional.of(List.of()));
      assertThat(refused(RequestError.OTHER_VM_INTERRUPTED, () -> scene.order(request)).message())
          .contains("web");
    }
    scene.order(new OrderRequest(restart("web"), Optional.of(List.of())));
    scene.order(new OrderRequest(stop("web"), Optional.of(List.of())));

    assertThat(List.of(scene.nodeOf("db"), scene.nodeOf("web"))).containsExactly("alice", "");
  }

  @Test
  void theStandbyOfTheLastServerNamesEveryVm() throws Refusal {
    TypedVmScene scene = webNeedsDb();
    scene.order(standby(BOB, true));

    assertThat(scene.preview(standby(ALICE, true)).leftOff())
        .extracting(off -> off.vm().value())
        .containsExactlyInAnyOrder("db", "web");
  }

  @Test
  void aVmThatAFileStopsIndirectlyIsAPredictedFailure() throws Refusal {
    TypedVmScene scene = webNeedsDb();

    PlanSummary plan =
        scene.apply(scene.edit("  db: {", "  db: {target-role: stopped, ").asDryRun()).plan();

    assertThat(plan.leftOff()).hasSize(2);
    assertThat(plan.failures())
        .singleElement()
        .asString()
        .startsWith("web shuts down and stays off");
  }

  @Test
  void theEndOfAMaintenanceNamesAPostponedStop() throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, ALICE, ""));
    scene.order(maintenance("cluster", true));
    scene.apply(scene.edit("  web: {", "  web: {target-role: stopped, "));

    assertThat(scene.preview(maintenance("cluster", false)).risks())
        .singleElement()
        .asString()
        .startsWith("web shuts down");
  }

  @Test
  void twoVmsDoNotRunWithOneAddress() throws Refusal {
    var scene =
        new TypedVmScene(
            vm("web", 2, ALICE, ADDRESS) + vm("copy", 2, BOB, ADDRESS + ", target-role: stopped"));

    assertThat(refused(RequestError.VM_ADDRESS_IN_USE, () -> scene.order(start("copy"))).message())
        .startsWith("copy would run with the IP address of web (10.0.0.5)");
    refused(
        RequestError.VM_ADDRESS_IN_USE,
        () -> scene.apply(scene.edit(", target-role: stopped", "")));

    scene.order(stop("web"));
    scene.order(start("copy"));
    assertThat(scene.nodeOf("copy")).isEqualTo("bob");
  }

  @Test
  void aJobGivesNoVmTheAddressOfAnother() throws Refusal {
    String other = ADDRESS.replace("5/", "6/");
    var scene = new TypedVmScene(vm("web", 2, ALICE, ADDRESS) + vm("db", 2, BOB, other));
    String same = scene.yaml.replace(other, ADDRESS.replace("/24", "/16"));

    refused(RequestError.VM_ADDRESS_IN_USE, () -> scene.checkJob("db", same, false));
    scene.checkJob("db", same.replace("br0}}, prefers: {bob", "br1}}, prefers: {bob"), false);
  }

  @Test
  void anExistingAddressConflictBlocksNoOtherChange() throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, ALICE, ADDRESS) + vm("db", 2, BOB, ADDRESS));

    assertThat(scene.apply(scene.edit("stickiness: 1000", "stickiness: 2000")).revision())
        .isPresent();
  }
}
