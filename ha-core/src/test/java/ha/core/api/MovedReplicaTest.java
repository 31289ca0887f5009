package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.FencePeerRequest;
import ha.core.api.replica.ReplicaHandler;
import ha.core.call.ApiCall;
import ha.core.controller.plan.UnfinishedVms;
import ha.jobs.JobUpdate;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.job.VmTarget;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.vm.InlineVms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader's guards for a replica that moves from bob to carol. */
class MovedReplicaTest extends HandlerScene {
  private static final ResourceId SHOP = new ResourceId("shop");
  private static final ResourceId DISK = new ResourceId("shop-disk");
  private static final String CONFIG =
      YAML
          + "vms: {shop: {disks: {root: {size: 1G}}, networks: {lan: {bridge: br0}},"
          + " storage: {nodes: [alice, bob]}}}\n";

  @BeforeEach
  void create() {
    commit(new LedgerEntry.DefinitionsApplied(AT, CONFIG, "root@alice", ""));
    activeConfig = read(CONFIG);
    ManagedVolume volume = volume(ALICE, BOB);
    commit(new LedgerEntry.VolumeChanged(AT, DISK, Optional.of(volume)));
    VmRecord vm =
        InlineVms.record(
            SHOP,
            activeConfig.orElseThrow().vms().firstEntry().getValue(),
            new VmPlatform("pc-q35-7.2", "EPYC", List.of()),
            volume);
    commit(new LedgerEntry.VmChanged(AT, SHOP, Optional.of(vm)));
  }

  @Test
  void theOldReplicaIsBannedOnlyWhileTheKeptOneIsTheCurrentPrimary() {
    reports(ALICE, "Primary", "UpToDate");
    reports(BOB, "Secondary", "UpToDate");
    assertThat(isBobBanned()).isFalse();

    JobPlan plan =
        new PlanBuilder(VmTarget.of(SHOP))
            .add(new JobStep(JobAction.RELEASE_REPLICA, DISK, List.of()))
            .plan(JobPlan.JobKind.REPLICATE, List.of(volume(ALICE, CAROL)));
    commit(new LedgerEntry.JobChanged(AT, JobUpdate.start(1, plan, "root@alice", AT), ""));
    assertThat(isBobBanned()).isTrue();

    reports(ALICE, "Primary", "Diskless");
    assertThat(isBobBanned()).isFalse();
    reports(ALICE, "Primary", "UpToDate");
    reports(BOB, "Primary", "UpToDate");
    assertThat(isBobBanned()).isFalse();
  }

  @Test
  void anOldReplicaMayNotContinueWithoutItsFormerPeer() {
    commit(new LedgerEntry.VolumeChanged(AT, DISK, Optional.of(volume(ALICE, CAROL))));

    for (List<NodeName> pair : List.of(List.of(BOB, ALICE), List.of(ALICE, BOB))) {
      ApiCall call =
          new ApiCall("POST", Endpoints.FENCE_PEER.path(), "", "", "root@" + pair.getFirst());
      var request =
          new FencePeerRequest(
              Optional.of(DISK.value()), pair.getLast(), Optional.empty(), Optional.empty());
      assertThatThrownBy(
              () -> new ReplicaHandler(leading(), activeConfig.orElseThrow(), call).handle(request))
          .hasMessageContaining("bob has no current replica");
    }
  }

  @Test
  void aFileWithAMoveNeedsFormat11() {
    String body =
        Json.text(
            new ApplyRequest(
                "f", CONFIG.replace("[alice, bob]", "[alice, carol]"), true, Optional.empty(), ""));

    assertThat(error(call(Endpoints.APPLY, "", body, leadingIn(10))).message())
        .contains("storage.nodes");
    assertThat(answer(call(Endpoints.APPLY, "", body, leading()), ApplyAnswer.class).vms())
        .flatMap(ApplyAnswer.VmPreview::changes)
        .contains("move the replica from bob to carol");
  }

  private boolean isBobBanned() {
    return UnfinishedVms.apply(activeConfig.orElseThrow(), record, Stream.empty())
        .constraints()
        .stream()
        .anyMatch(constraint ->
            constraint instanceof Constraint.Location ban
                && ban.id().equals("shop-disk-not-created-on-bob"));
  }

  private void reports(NodeName node, String role, String disk) {
    String state =
        "resource=shop-disk role=%s disk=%s peer=peer,Connected,Primary,UpToDate"
            .formatted(role, disk);
    commit(
        new LedgerEntry.AttributeChanged(AT, node, "drbd-shop-disk", Optional.of(state), "agent"));
  }

  private static ManagedVolume volume(NodeName... nodes) {
    return new ManagedVolume(
        DISK,
        "id",
        1 << 30,
        1 << 30,
        100,
        7900,
        Stream.of(nodes)
            .map(node -> new ManagedVolume.Backing(node, "127.0.0.1", "ha", "lv", Optional.empty()))
            .toList(),
        Optional.empty(),
        true,
        VerifyState.NONE,
        Optional.empty());
  }
}
