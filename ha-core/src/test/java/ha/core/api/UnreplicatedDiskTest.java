package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.NodeLacks;
import ha.core.call.ApiEffect;
import ha.core.controller.plan.PlanInputs;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.outage.ServiceChange;
import ha.model.ownership.DiskLocation;
import ha.model.ownership.DiskLocation.StorageClass;
import ha.model.ownership.VmDiskReport;
import ha.model.snapshot.OcfExitCode;
import ha.model.yaml.syntax.Finding;
import ha.policy.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The VM shop has the disk /data/disk. */
class UnreplicatedDiskTest extends HandlerScene {
  private static final ResourceId SHOP = new ResourceId("shop");
  private static final String DISK = "/data/disk";
  private static final String BASE = YAML + "  lun: {agent: 'systemd:iscsi'}\n";

  private static String shop(String options) {
    return BASE
        + "  shop: {agent: xen, %s with: {definition: \"name = 'shop'; disk = ['%s,raw,xvda,w']\"}}\n"
            .formatted(options, DISK);
  }

  private static DiskLocation at(StorageClass storage, String wwid) {
    return new DiskLocation(DISK, DISK, storage, wwid);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SHARED         | ''    | ''    | ''                       | false
          LOCAL_FILE     | ''    | ''    | ''                       | true
          MISSING_FILE   | ''    | ''    | ''                       | true
          LOCAL_FILE     | ''    | ''    | only-on: [bob],          | false
          LOCAL_FILE     | ''    | ''    | only-on: [alice, bob],   | true
          LOCAL_FILE     | ''    | ''    | depends-on: lun,         | true
          MISSING_FILE   | ''    | ''    | depends-on: lun,         | false
          DEVICE         | naa.1 | naa.1 | ''                       | false
          DEVICE         | naa.1 | naa.2 | ''                       | true
          DEVICE         | ''    | ''    | ''                       | true
          DEVICE         | ''    | ''    | depends-on: lun,         | false
          BACKING_DEVICE | naa.1 | naa.1 | only-on: [bob],          | true
          """)
  void aNewDiskMustBeSharedOrBelongToOneServer(
      StorageClass storage, String onAlice, String onBob, String options, boolean refused) {
    assertThat(isRefused(shop(options), at(storage, onAlice), at(storage, onBob)))
        .isEqualTo(refused);
  }

  @Test
  void aFileSystemOfTheClusterProvidesItsFilesButNotTheTargetsOfItsLinks() {
    String yaml =
        shop("depends-on: store,")
            + "  store: {agent: filesystem, with: {device: /dev/sdc, directory: /data, type:"
            + " ext4}}\n";
    DiskLocation missing = at(StorageClass.MISSING_FILE, "");
    assertThat(isRefused(yaml, at(StorageClass.LOCAL_FILE, ""), missing)).isFalse();
    assertThat(
            isRefused(
                yaml, new DiskLocation(DISK, "/var/disk", StorageClass.LOCAL_FILE, ""), missing))
        .isTrue();
    assertThat(
            isRefused(
                yaml.replace("/dev/sdc", "/var/a, options: bind").replace("ext4", "none"),
                missing,
                missing))
        .isTrue();
  }

  @Test
  void anExistingDiskBlocksNoOtherChangeButItsServerCannotBeDropped() {
    DiskLocation local = at(StorageClass.LOCAL_FILE, "");
    configure(shop(""));
    assertThat(isRefused(shop("stickiness: 5,"), local, local)).isFalse();
    configure(shop("only-on: [bob],"));
    assertThat(isRefused(shop(""), local, local)).isTrue();
  }

  @Test
  void anExistingVmKeepsRunningAndStartsOnlyOnItsLastServer() {
    configure(shop("prefers: {bob: 500},"));
    assertThat(placement()).contains(BOB);
    report(BOB, 0);
    assertThat(placement()).isEmpty();

    onAlice = List.of(started(), Ended.well("shop", "xen", "start", 2, OcfExitCode.OK));
    assertThat(placement()).contains(ALICE);

    onAlice = List.of(started());
    report(ALICE, 7);
    assertThat(placement()).contains(ALICE);
    assertThat(reply(call(Endpoints.STATUS, "", "", leading())).body())
        .contains(
            "vm-disk-not-replicated", "runs the VM only on alice", "no backup contains /data/disk");

    members = Set.of(BOB);
    assertThat(placement().filter(BOB::equals)).isEmpty();
  }

  @Test
  void theHistoryKnowsTheServerOfAVmThatStoppedBeforeAnyReport() {
    configure(shop("prefers: {alice: 500},"));
    commit(new LedgerEntry.ServicesChanged(AT, List.of(new ServiceChange.Stopped(SHOP, AT))));
    commit(
        new LedgerEntry.ServicesChanged(
            AT, List.of(new ServiceChange.Running(SHOP, AT, List.of(BOB)))));
    commit(new LedgerEntry.ServicesChanged(AT, List.of(new ServiceChange.Stopped(SHOP, AT))));
    report(ALICE, 0);
    assertThat(placement()).contains(BOB);
  }

  @Test
  void aReportOnARemovedDiskOrAnExplicitServerEndsTheRestriction() {
    report(ALICE, 7);
    configure(shop("prefers: {bob: 500},").replace(DISK, "/dev/drbd0"));
    assertThat(placement()).contains(BOB);
    configure(shop("only-on: [bob],"));
    assertThat(placement()).contains(BOB);
  }

  @Test
  void onlyANewDrbdResourceWithoutFencingIsRefused() {
    String yaml =
        YAML + "  disk: {agent: drbd, with: {resource: r0}, promotable: {notify: true}}\n";
    List<NodeLacks> answers =
        List.of(new NodeLacks(BOB, List.of(), new TreeMap<>(), List.of("r0")));
    assertThat(errors(yaml, answers))
        .singleElement()
        .asString()
        .contains("drbd-fencing-missing", "on bob");
    configure(yaml);
    assertThat(errors(yaml + "  db: {agent: dummy}\n", answers)).isEmpty();
  }

  private void report(NodeName node, long ranAt) {
    String name = LastingAttributes.named(VmDiskReport.attribute(SHOP));
    String value = Json.text(new VmDiskReport(List.of(at(StorageClass.LOCAL_FILE, "")), ranAt));
    commit(new LedgerEntry.AttributeChanged(AT, node, name, Optional.of(value), "agent"));
  }

  private Optional<NodeName> placement() {
    return PlanInputs.of(activeConfig.orElseThrow(), record, leading().leading().orElseThrow(), AT)
        .decide(Scheduler::decide)
        .decisions()
        .stream()
        .filter(decision -> decision.base().equals(SHOP))
        .flatMap(decision -> decision.to().stream())
        .findFirst();
  }

  private boolean isRefused(String yaml, DiskLocation alice, DiskLocation bob) {
    return errors(yaml, List.of(answerOf(ALICE, alice), answerOf(BOB, bob))).stream()
        .anyMatch(error -> error.contains("vm-disk-not-replicated"));
  }

  private static NodeLacks answerOf(NodeName node, DiskLocation disk) {
    var answer =
        new NodeLacks(node, List.of(), new TreeMap<>(Map.of(SHOP, List.of(disk))), List.of());
    return Json.read(Json.text(answer), NodeLacks.class);
  }

  private List<String> errors(String yaml, List<NodeLacks> answers) {
    ApplyRequest request = new ApplyRequest("new.yaml", yaml, true, Optional.empty(), "");
    var ask =
        (ApiEffect.AskNodes) call(Endpoints.APPLY, "", Json.text(request), leading()).getFirst();
    return ((ApplyAnswer) ask.what().answer().apply(answers))
        .findings().stream()
            .filter(finding -> finding.severity() == Finding.Severity.ERROR)
            .map(Finding::toString)
            .toList();
  }

  private void configure(String yaml) {
    commit(new LedgerEntry.DefinitionsApplied(AT, yaml, "root@alice", ""));
    activeConfig = read(yaml);
  }
}
