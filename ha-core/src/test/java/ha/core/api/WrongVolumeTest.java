package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.core.api.view.WrongVolumes;
import ha.core.call.ApiReply;
import ha.core.controller.plan.PlanInputs;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.ownership.VolumeOwnership;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The VM shop owns /dev/drbd100. The volumes spare (101) and extra (102) have no user. */
class WrongVolumeTest extends HandlerScene {
  private static final String BASE =
      YAML
          + drbd("shop-disk")
          + drbd("spare")
          + drbd("extra")
          + drbd("manual")
          + vm("shop", "shop-disk", "/dev/drbd100");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spare        | /dev/drbd101                 | false
          spare        | /dev/drbd100                 | true
          spare        | /dev/drbd102                 | true
          spare        | /dev/drbd7                   | true
          spare        | /dev/drbd/by-res/shop-disk/0 | true
          manual       | /dev/drbd100                 | true
          manual       | /dev/drbd7                   | false
          spare, shop  | /dev/drbd100                 | true
          spare, shop  | /dev/drbd101                 | false
          spare, extra | /dev/drbd101                 | false
          shop-disk    | /dev/drbd100                 | false
          web          | /dev/drbd100                 | true
          web          | /dev/drbd101                 | false
          """)
  void findsDevicesThatContradictTheDependencies(String needs, String device, boolean wrong) {
    String mount =
        "  test: {agent: filesystem, depends-on: [%s], with: {device: %s, directory: /srv/a, type: ext4}}\n"
            .formatted(needs, device);
    for (String user : List.of(vm("test", needs, device), mount)) {
      configure(BASE + user);
      assertThat(VolumeOwnership.conflicts(activeConfig.orElseThrow(), record))
          .extracting(conflict -> conflict.resource().value())
          .isEqualTo(wrong ? List.of("test") : List.of());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spare     | /dev/drbd101                   | false
          spare     | /dev/drbd7                     | false
          spare     | /dev/drbd100                   | true
          spare     | /dev//drbd100p1                | true
          spare     | /dev/drbd/by-res/shop-disk/0   | true
          spare     | /dev/drbd/by-disk/ha/shop-disk | true
          web       | /dev/drbd101                   | true
          shop-disk | /dev/ha/shop-disk              | true
          shop-disk | /dev/mapper/ha-shop--disk      | true
          """)
  void anyAgentWithAnotherDeviceIsRefusedButStaysUsable(
      String needs, String device, boolean wrong) {
    String yaml = BASE + lun(needs, device);
    configure(BASE);
    assertThat(isRefused(yaml)).isEqualTo(wrong);
    configure(yaml);
    assertThat(isRefused(yaml + "  db: {agent: dummy}\n")).isFalse();
  }

  @Test
  void aVmOnABackingDeviceIsRefused() {
    configure(BASE);
    assertThat(preview(BASE + vm("test", "spare", "/dev/ha/spare")).body())
        .contains("wrong-volume", "is the backing device of the volume spare");
  }

  private static String lun(String needs, String device) {
    return "  test: {agent: 'ocf:heartbeat:iSCSILogicalUnit', depends-on: %s, with: {path: '%s'}}\n"
        .formatted(needs, device);
  }

  private boolean isRefused(String yaml) {
    try {
      WrongVolumes.requireNoNewConflict(
          activeConfig.orElseThrow(), read(yaml).orElseThrow(), record);
      return false;
    } catch (Refusal e) {
      return true;
    }
  }

  @Test
  void onlyANewConflictIsRefused() {
    String wrong = BASE + vm("test", "spare", "/dev/drbd100");
    configure(BASE);
    assertThat(preview(wrong).body())
        .contains("wrong-volume", "belongs to the volume shop-disk, but its own volume is spare");
    configure(wrong);
    assertThat(preview(wrong + "  db: {agent: dummy}\n").succeeded()).isTrue();
    assertThat(reply(call(Endpoints.STATUS, "", "", leading())).body())
        .contains("resource-on-wrong-volume");
  }

  @Test
  void aVmOnTheWrongVolumeIsNeitherStartedNorStopped() {
    configure(BASE + vm("test", "web", "/dev/drbd101"));
    assertThat(isPlaced()).isTrue();
    configure(BASE + vm("test", "web", "/dev/drbd100"));
    assertThat(isPlaced()).isFalse();
    onAlice = List.of(started(), Ended.well("test", "xen", "start", 2, OcfExitCode.OK));
    assertThat(isPlaced()).isTrue();
  }

  @Test
  void theDiskOfATypedVmIsTaken() {
    configure(
        BASE
            + vm("test", "web", "/dev/drbd101")
            + "vms: {db: {volume: spare, disks: {root: {}}, networks: {lan: {bridge: br0}}}}\n");
    VmRecord db =
        InlineVms.record(
            new ResourceId("db"),
            activeConfig.orElseThrow().vms().firstEntry().getValue(),
            new VmPlatform("pc-q35-7.2", "EPYC", List.of()),
            record.volume(new ResourceId("spare")).orElseThrow());
    commit(new LedgerEntry.VmChanged(AT, db.name(), Optional.of(db)));
    assertThat(VolumeOwnership.conflicts(activeConfig.orElseThrow(), record))
        .extracting(conflict -> conflict.resource().value())
        .containsExactly("test");

    String typed =
        "vms: {db: {volume: spare, disks: {root: {}}, networks: {lan: {bridge: br0}}}}\n";
    configure(BASE + typed);
    assertThat(isRefused(BASE + lun("spare", "/dev/drbd101") + typed)).isTrue();
    String raw = "raw: \"<devices><disk><source dev='/dev/drbd%d'/></disk></devices>\", volume:";
    assertThat(isRefused(BASE + typed.replace("volume:", raw.formatted(100)))).isTrue();
    assertThat(isRefused(BASE + typed.replace("volume:", raw.formatted(102)))).isFalse();
  }

  private boolean isPlaced() {
    return PlanInputs.of(activeConfig.orElseThrow(), record, leading().leading().orElseThrow(), AT)
        .decide(Scheduler::decide)
        .placement()
        .stream()
        .anyMatch(place -> place.resource().value().equals("test") && place.role().isActive());
  }

  private ApiReply preview(String yaml) {
    return reply(
        call(
            Endpoints.APPLY,
            "",
            Json.text(new ApplyRequest("new.yaml", yaml, true, Optional.empty(), "")),
            leading()));
  }

  private void configure(String yaml) {
    int minor = 100;
    for (String name : List.of("shop-disk", "spare", "extra")) {
      ManagedVolume volume =
          new ManagedVolume(
              new ResourceId(name),
              name,
              1 << 20,
              2 << 20,
              minor++,
              7900,
              Stream.of(ALICE, BOB)
                  .map(node ->
                      new ManagedVolume.Backing(node, "127.0.0.1", "ha", name, Optional.empty()))
                  .toList(),
              Optional.empty(),
              true,
              VerifyState.NONE,
              Optional.empty());
      commit(new LedgerEntry.VolumeChanged(AT, volume.name(), Optional.of(volume)));
    }
    commit(new LedgerEntry.DefinitionsApplied(AT, yaml, "root@alice", ""));
    activeConfig = read(yaml);
  }

  private static String drbd(String name) {
    return "  %s: {agent: drbd, with: {resource: %s}, promotable: {clone-max: 2, notify: true}}\n"
        .formatted(name, name);
  }

  private static String vm(String name, String needs, String device) {
    return """
    %s:
      agent: xen
      depends-on: [%s]
      with:
        definition: |
          name = "%s"
          disk = ["format=raw,vdev=xvda,access=rw,target=%s"]  # was /dev/drbd100
    """
        .formatted(name, needs, name, device)
        .indent(2);
  }
}
