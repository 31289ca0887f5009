package ha.core.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.api.RequestError;
import ha.core.api.Ended;
import ha.core.api.HandlerScene;
import ha.core.call.ApiEffect;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Revision;
import ha.model.message.Code;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFiles;
import ha.model.yaml.syntax.Finding;
import ha.policy.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RemovalPreviewTest extends HandlerScene {
  private static final String DISK =
"""
  disk:
    agent: drbd
    with: {resource: disk}
    promotable: {clone-max: 2, notify: true, promote-for-migration: true}
    only-on: [alice, bob]
    operations: {demote: {timeout: 77s}}
""";
  private static final String VM =
"""
  vm:
    agent: libvirt
    depends-on: disk
    live-migration: true
    with: {definition: "<domain><name>vm</name></domain>"}
""";

  @BeforeEach
  void vmRunsOnAlice() {
    String yaml = YAML + DISK + VM;
    commit(new LedgerEntry.DefinitionsApplied(AT, yaml, "root", ""));
    commit(new LedgerEntry.NodeLeft(AT, CAROL, new Incarnation(1)));
    activeConfig = read(yaml);
    onAlice =
        List.of(
            started(),
            found("disk", "drbd", OcfExitCode.RUNNING_PROMOTED),
            found("vm", "libvirt", OcfExitCode.OK));
    onBob = List.of(found("disk", "drbd", OcfExitCode.OK));
  }

  private static OperationRecord found(String name, String agent, int exitCode) {
    return Ended.well(name, agent, "monitor", 1, exitCode);
  }

  private ApplyAnswer preview(String file, String yaml) {
    String body = Json.text(new ApplyRequest(file, yaml, true, Optional.empty(), ""));
    return answer(call(Endpoints.APPLY, "", body, leading()), ApplyAnswer.class);
  }

  private static List<Code> codes(List<Finding> findings) {
    return findings.stream().flatMap(finding -> finding.code().stream()).toList();
  }

  @Test
  void rollbackShowsTheStopOrderAndFailsOnlyForTheOmission() {
    ApplyAnswer answer = preview(Revision.label(1), YAML);

    assertThat(answer.plan().steps())
        .extracting(PlanSummary.Step::subject)
        .containsExactly("vm", "disk:0", "disk:1");
    assertThat(answer.plan().risks()).isEmpty();
    assertThat(codes(answer.findings())).contains(RequestError.LOSS_NOT_ALLOWED.code());
    assertThat(answer.plan().failures())
        .singleElement()
        .asString()
        .contains("the VM vm is shut down");
  }

  @Test
  void removalByNameDoesNotWarn() {
    var request =
        new ApplyRequest(
            ApplyRequest.EDITED,
            YAML,
            true,
            Optional.empty(),
            "",
            List.of(new ResourceId("vm")),
            List.of());
    ApplyAnswer answer =
        answer(call(Endpoints.APPLY, "", Json.text(request), leading()), ApplyAnswer.class);

    assertThat(codes(answer.findings())).doesNotContain(RequestError.LOSS_NOT_ALLOWED.code());
    assertThat(answer.plan().failures()).isEmpty();
  }

  @Test
  void dependentThatKeepsRunningWarns() {
    ApplyAnswer answer =
        preview("new.yaml", YAML + VM.replace("depends-on: disk", "only-on: [alice]"));

    assertThat(codes(answer.findings())).contains(ApplyWarning.DEPENDENCY_REMOVED.code());
  }

  @Test
  void operationsKeepTheirFormerTimeouts() {
    commit(
        new LedgerEntry.DefinitionsApplied(
            AT, YAML + DISK + VM + "defaults: {operations: {timeout: 333s}}\n", "root", ""));
    Plan removal = leading().planInputs(definitions().orElseThrow()).decide(Scheduler::decide);

    assertThat(removal.actions())
        .filteredOn(PlannedAction.Operation.class::isInstance)
        .map(PlannedAction.Operation.class::cast)
        .extracting(o -> o.operation() + " " + o.base(), o -> o.timeout().toSeconds())
        .contains(tuple("stop vm", 333L), tuple("demote disk", 77L));
  }

  @Test
  void removalLiftsTheOverridesOfTheResource() {
    ResourceId vm = new ResourceId("vm");
    for (ResourceId id : List.of(vm, WEB)) {
      commit(new LedgerEntry.OverrideSet(AT, stop(id), "root", ""));
    }
    commit(
        new LedgerEntry.OverrideSet(
            AT, new OperatorOverride.Unmanaged(vm, Optional.empty()), "root", ""));
    commit(
        new LedgerEntry.OverrideSet(AT, stop(new ResourceId("disk")), "root", "", Optional.of(7L)));

    String body =
        Json.text(
            new ApplyRequest("f.yaml", YAML, false, Optional.empty(), "", List.of(vm), List.of()));
    for (ApiEffect effect : call(Endpoints.APPLY, "", body, leading())) {
      if (effect instanceof ApiEffect.Commit appended) {
        appended.entries().forEach(this::commit);
      }
    }

    assertThat(record.overrides())
        .extracting(fact -> fact.override().key())
        .containsExactlyInAnyOrder("target-role/web", "target-role/disk");
  }

  private static OperatorOverride stop(ResourceId id) {
    return new OperatorOverride.TargetRole(id, Role.STOPPED, Optional.empty());
  }

  @Test
  void aMountWithDiskFilesKeepsItsDirectory() {
    String yaml =
        YAML
            + "  images: {agent: filesystem, with: {device: /dev/sdc, directory: /srv/xen, type:"
            + " ext4}}\n";
    var place =
        new VolumeFiles(
            new ResourceId("images"), "/srv/xen", "ext4", new TreeMap<>(), new TreeMap<>());
    ManagedVolume files = ManagedVolume.ofFile(new ResourceId("web-disk"), "id", 4096, place);
    commit(new LedgerEntry.DefinitionsApplied(AT, yaml, "root", ""));
    commit(new LedgerEntry.VolumeChanged(AT, files.name(), Optional.of(files)));
    activeConfig = read(yaml);

    var moved =
        new ApplyRequest(
            "f.yaml", yaml.replace("/srv/xen", "/srv/vms"), false, Optional.empty(), "");
    assertThat(error(call(Endpoints.APPLY, "", Json.text(moved), leading())).message())
        .contains("must keep its directory /srv/xen");
    assertThat(preview("f.yaml", yaml.replace("/dev/sdc", "/dev/sdd")).plan().failures()).isEmpty();
  }
}
