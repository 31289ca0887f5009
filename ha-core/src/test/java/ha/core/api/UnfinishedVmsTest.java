package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.core.api.config.ResourcePrerequisites;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.plan.UnfinishedVms;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.policy.Scheduler;
import ha.vm.InlineVms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnfinishedVmsTest extends HandlerScene {
  private static final ResourceId SHOP = new ResourceId("shop");
  private static final String CONFIG =
      YAML + "vms: {shop: {disks: {root: {size: 1G}}, networks: {lan: {bridge: br0}}}}\n";
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          new ResourceId("shop-disk"),
          "id",
          1 << 30,
          1 << 30,
          100,
          7900,
          Stream.of(ALICE, BOB)
              .map(node ->
                  new ManagedVolume.Backing(node, "127.0.0.1", "ha", "lv", Optional.empty()))
              .toList(),
          Optional.empty(),
          false,
          VerifyState.NONE,
          Optional.empty());

  @Test
  void eachResourceIsLeftAloneUntilItsRecordIsComplete() {
    commit(new LedgerEntry.DefinitionsApplied(AT, CONFIG, "root@alice", ""));
    activeConfig = read(CONFIG);
    VmRecord vm =
        InlineVms.record(
            SHOP,
            activeConfig.orElseThrow().vms().firstEntry().getValue(),
            new VmPlatform("pc-q35-7.2", "EPYC", List.of()),
            VOLUME);
    commit(new LedgerEntry.VmChanged(AT, SHOP, Optional.of(vm.withComplete(false))));
    assertThat(touched()).doesNotContain("shop", "shop-disk");
    assertThat(plan().problems().toString()).doesNotContain("shop");
    assertThat(
            Json.read(reply(call(Endpoints.STATUS, "", "", leading())).body(), ClusterStatus.class)
                .problems()
                .toString())
        .doesNotContain("shop");
    commit(new LedgerEntry.VolumeChanged(AT, VOLUME.name(), Optional.of(VOLUME)));
    assertThat(touched()).doesNotContain("shop", "shop-disk");

    commit(
        new LedgerEntry.VolumeChanged(AT, VOLUME.name(), Optional.of(VOLUME.withComplete(true))));
    assertThat(touched()).contains("shop-disk").doesNotContain("shop");
    commit(new LedgerEntry.VmChanged(AT, SHOP, Optional.of(vm)));
    assertThat(touched()).contains("shop");
  }

  @Test
  void theVolumeOfANewVmIsNoMissingPrerequisite() {
    var needs = ResourcePrerequisites.of(read(CONFIG).orElseThrow(), leading(), Scheduler::decide);

    assertThat(needs.values().stream().flatMap(node -> node.needs().stream()))
        .extracting(need -> need.resource().base())
        .isNotEmpty()
        .doesNotContain("shop-disk");
  }

  @Test
  void runningResourcesAreNotHeld() {
    Definitions config = read(CONFIG).orElseThrow();
    assertThat(UnfinishedVms.apply(config, record, Stream.of(SHOP, new ResourceId("shop-disk:0"))))
        .isEqualTo(config);
  }

  @Test
  void onlyAStoppedResourceWithARecordBecomesTypedWithoutAJob() {
    var spec = read(CONFIG).orElseThrow().vms().firstEntry().getValue();
    activeConfig = read(YAML + "  shop: {agent: libvirt, with: {config: /shop.xml}}\n");
    String body = Json.text(new ApplyRequest("f", CONFIG, true, Optional.empty(), ""));
    assertThat(error(call(Endpoints.APPLY, "", body, leading())).message()).contains("vm convert");
    commit(
        new LedgerEntry.VmChanged(
            AT,
            SHOP,
            Optional.of(
                InlineVms.record(
                    SHOP, spec, new VmPlatform("pc-q35-7.2", "EPYC", List.of()), VOLUME))));
    assertThat(reply(call(Endpoints.APPLY, "", body, leading())).succeeded()).isTrue();
    onBob = List.of(Ended.well("shop", "libvirt", "start", 1, OcfExitCode.OK));
    assertThat(error(call(Endpoints.APPLY, "", body, leading())).message()).contains("hactl stop");
  }

  private Plan plan() {
    return PlanInputs.of(activeConfig.orElseThrow(), record, leading().leading().orElseThrow(), AT)
        .decide(Scheduler::decide);
  }

  private List<String> touched() {
    return plan().actions().stream()
        .flatMap(action ->
            action instanceof PlannedAction.Operation o
                ? Stream.of(o.resource().base())
                : Stream.empty())
        .toList();
  }
}
