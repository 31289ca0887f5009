package ha.core.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ConfigLoss;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.api.VolumeError;
import ha.core.api.HandlerScene;
import ha.core.call.ApiEffect;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configurations and rollbacks that would lose data, a protection, or the withdrawal of a role. */
final class ConfigLossesTest extends HandlerScene {
  private static final ResourceId SHOP = new ResourceId("shop");
  private static final String SERVICES =
      YAML.replace("{name: test}", "{name: test, rehearsal: weekly}")
          + """
            store: {agent: drbd, with: {resource: store}, promotable: {notify: true}}
            old: {agent: libvirt, with: {config: /etc/old.xml}}
          vms:
            shop: {memory: 1G, disks: {root: {size: 1G}, data: {size: 1G}}, storage: {nodes: [alice, bob]}}
          """;
  private static final String BACKUP =
      """
      backup:
        repository: /mnt/nas # in the cellar
        keep-daily: 30
        check-days: 30
        all-volumes: true
        test-schedule: 0 16 * * SAT
      """;
  private static final String ALERTS = "alerts: {team: {mail: ops@example.org}}\n";
  private static final String CONFIG = SERVICES + BACKUP + ALERTS;

  @BeforeEach
  void clusterHasAVmAndAVolume() {
    configure(CONFIG);
    recordVolume("store", 1);
    recordVolume("shop-disk", 2);
    var vm =
        new VmRecord(
            SHOP,
            "uuid",
            new VmPlatform("pc-q35-7.2", "EPYC", List.of()),
            new ResourceId("shop-disk"),
            "shop-disk-id",
            List.of(disk("root", 0), disk("data", 1)),
            activeConfig.orElseThrow().vms().firstEntry().getValue(),
            Optional.empty(),
            true);
    commit(new LedgerEntry.VmChanged(AT, SHOP, Optional.of(vm)));
  }

  private static VmDevice disk(String name, int number) {
    return new VmDevice(
        DeviceType.DISK,
        name,
        "vd" + (char) ('a' + number),
        number + 1,
        "/dev/drbd" + (2 + number),
        Optional.of(number),
        false);
  }

  private void recordVolume(String name, int minor) {
    long bytes = 1L << 30;
    var volume =
        new ManagedVolume(
            new ResourceId(name),
            name + "-id",
            bytes,
            bytes,
            minor,
            7800 + minor,
            Stream.of(ALICE, BOB)
                .map(node ->
                    new ManagedVolume.Backing(node, "127.0.0.1", "ha", name, Optional.empty()))
                .toList(),
            Optional.empty(),
            true,
            VerifyState.NONE,
            Optional.empty());
    commit(
        new LedgerEntry.VolumeChanged(AT, volume.name(), Optional.of(volume.withDisk(1, volume))));
  }

  private void configure(String yaml) {
    commit(new LedgerEntry.DefinitionsApplied(AT, yaml, "root", ""));
    activeConfig = Optional.of(read(yaml).orElseThrow());
  }

  private List<ApiEffect> send(ApplyRequest request) {
    return call(Endpoints.APPLY, "", Json.text(request), leading());
  }

  private static ApplyRequest request(String file, String yaml, String... allowed) {
    return new ApplyRequest(
        file,
        yaml,
        false,
        Optional.empty(),
        "",
        Stream.of(allowed).filter(List.of("shop", "old")::contains).map(ResourceId::new).toList(),
        List.of(allowed));
  }

  private ApplyAnswer preview(ApplyRequest request) {
    ApplyAnswer answer = answer(send(request.asDryRun()), ApplyAnswer.class);
    assertThat(answer.valid()).as("%s", answer.findings()).isTrue();
    return answer;
  }

  private String committed(ApplyRequest request) {
    return send(request).stream()
        .flatMap(effect ->
            effect instanceof ApiEffect.Commit all ? all.entries().stream() : Stream.empty())
        .flatMap(entry ->
            entry instanceof LedgerEntry.DefinitionsApplied applied
                ? Stream.of(applied.yaml())
                : Stream.empty())
        .findFirst()
        .orElseThrow(() -> new AssertionError(reply(send(request)).body()));
  }

  private static String edited(String pattern, String replacement) {
    String yaml = CONFIG.replaceFirst(pattern, replacement.replace("\\n", "\n"));
    assertThat(yaml).isNotEqualTo(CONFIG);
    return yaml;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          (?s)vms:.*(?=backup:)       | ''                                      | shop
          '  old:.*'                  | ''                                      | old
          '  store:.*'                | ''                                      | volume:store
          ', data: .size: 1G.'        | ''                                      | disk:shop/data
          (?s)backup:.*               | ''                                      | backups alerts
          /mnt/nas                    | /mnt/other                              | repository
          keep-daily: 30              | ''                                      | keep-daily=7
          keep-daily: 30              | $0\\n  keep-last: 2\\n  keep-weekly: 0  | keep-last=2 keep-weekly=0
          keep-daily: 30              | $0\\n  keep-monthly: 5                  | keep-monthly=5
          keep-daily: 30              | $0\\n  schedule: never                  | backup-schedule
          keep-daily: 30              | $0\\n  exclude: [shop, store]           | backup:shop backup:store
          all-volumes: true           | 'all-volumes: false'                     | backup:store
          check-days: 30              | check-days: 0                           | repository-check
          test-schedule.*             | 'test-schedule: never'                                   | restore-test
          example.org                 | $0, kinds: node                         | alerts
          name: test                  | $0, fencing: false                      | fencing
          name: test                  | $0, startup-fencing: false              | startup-fencing
          'rehearsal: weekly'         | 'rehearsal: patch-day'                                   | rehearsal
          """)
  void aLossNeedsItsName(String pattern, String replacement, String expected) {
    String yaml = edited(pattern, replacement);
    String[] names = expected.split(" ", -1);

    for (String file : List.of("old.yaml", ApplyRequest.EDITED)) {
      ApiError error = error(send(request(file, yaml, "keep-daily=8", "disk:shop/logs")));
      assertThat(error.is(RequestError.LOSS_NOT_ALLOWED)).as(error.message()).isTrue();
      assertThat(error.losses()).extracting(ConfigLoss::name).containsExactly(names);
      assertThat(error.remedy()).contains(error.losses().stream().map(ConfigLoss::option).toList());
      assertThat(preview(request(file, yaml)).losses()).contains(error.losses());
    }
    assertThat(committed(request("old.yaml", yaml, names))).isEqualTo(yaml);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          keep-daily: 30       | keep-daily: 31
          keep-daily: 30       | $0\\n  schedule: '04:00'\\n  exclude: unknown
          check-days: 30       | check-days: 60
          'team: .mail: ops'   | 'other: {mail: admin'
          memory: 1G           | memory: 2G
          '  web:.*'           | ''
          """)
  void anOrdinaryEditLosesNothing(String pattern, String replacement) {
    String yaml = edited(pattern, replacement);

    assertThat(preview(request("new.yaml", yaml)).losses()).contains(List.of());
    assertThat(committed(request("new.yaml", yaml))).isEqualTo(yaml);
  }

  @Test
  void aPermissionCoversNoOtherLoss() {
    ApiError error = error(send(request("old.yaml", SERVICES, "backups")));

    assertThat(error.losses()).extracting(ConfigLoss::name).containsExactly("alerts");
  }

  @Test
  void theLastScheduleOfAVmIsALoss() {
    String never = SERVICES + "backup:\n  repository: /mnt/nas\n  schedule: never\n";
    configure(never + "  schedules: {shop: '03:00'}\n");

    assertThat(error(send(request("f.yaml", never))).losses())
        .extracting(ConfigLoss::name)
        .containsExactly("backup:shop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''",
        "backup: {repository: /mnt/old, keep-daily: 1}\\nalerts: {x: {mail: root}}\\n"
      })
  void aRollbackKeepsTheBackupsAndTheAlerts(String former) {
    String services = SERVICES.replace("memory: 1G", "memory: 2G");
    ApplyRequest rollback = request(Revision.label(1), services + former.replace("\\n", "\n"));

    ApplyAnswer preview = preview(rollback);
    String yaml = committed(rollback);

    assertThat(yaml).startsWith(services).contains(BACKUP, ALERTS).doesNotContain("/mnt/old");
    assertThat(preview.kept().orElseThrow().sections()).containsExactly("backup", "alerts");
    assertThat(preview.kept().orElseThrow().yaml()).isEqualTo(yaml);
    assertThat(preview.findings())
        .anyMatch(
            one -> one.code().equals(Optional.of(ApplyWarning.ROLLBACK_KEEPS_SETTINGS.code())));
  }

  @Test
  void aRollbackRestoresNoRemovedRecipient() {
    configure(SERVICES + "# a later change\n");

    Definitions after = read(committed(request(Revision.label(2), CONFIG))).orElseThrow();

    assertThat(after.alerts()).isEmpty();
    assertThat(after.backup()).isEmpty();
  }

  @Test
  void aRollbackKeepsASectionThatUsesAnAnchor() {
    configure(SERVICES + "x-to: &to ops@example.org\nalerts: {team: {mail: *to}}\n");

    assertThat(read(committed(request(Revision.label(1), SERVICES))).orElseThrow().alerts())
        .isEqualTo(activeConfig.orElseThrow().alerts());
  }

  @Test
  void aRollbackIsGuardedLikeAFile() {
    String yaml = SERVICES.replace(", data: {size: 1G}", "");

    assertThat(error(send(request(Revision.label(1), yaml))).losses())
        .extracting(ConfigLoss::name)
        .containsExactly("disk:shop/data");
  }

  @Test
  void aRollbackUndoesAGrantButNoWithdrawal() {
    configure(
        CONFIG + "access: {viewer: user:demoted, admin: [user:same, user:promoted, user:new]}\n");
    String former =
        CONFIG
            + """
            access:
              operator: [user:promoted, group:removed]
              admin: [user:same, user:demoted, user:removed]
            """;

    assertThat(read(committed(request(Revision.label(1), former))).orElseThrow().access())
        .isEqualTo(
            Map.of(
                AccessRole.VIEWER, List.of("user:demoted"),
                AccessRole.OPERATOR, List.of("user:promoted"),
                AccessRole.ADMIN, List.of("user:same")));
  }

  @Test
  void aRollbackOfOnlyAWithdrawalChangesNothing() {
    ApplyAnswer answer =
        answer(
            send(request(Revision.label(1), CONFIG + "access: {admin: user:anna}\n")),
            ApplyAnswer.class);

    assertThat(answer.revision()).isEmpty();
    assertThat(answer.kept().orElseThrow().sections()).containsExactly("access");
  }

  @Test
  void thePreviewRefusesTheFormerNameOfARenamedVm() {
    String before =
        CONFIG.replace("  shop:", "  www:").replace("storage: {", "storage: {name: shop-disk, ");

    ApiError error = error(send(request(Revision.label(1), before, "shop").asDryRun()));

    assertThat(error.is(VolumeError.VM_CHANGE_INVALID)).isTrue();
    assertThat(error.fixes())
        .extracting(Fix::command)
        .contains(List.of("hactl", "vm", "rename", "shop", "www"));
  }
}
