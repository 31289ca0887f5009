package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.jobs.JobUpdate;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.CloudInitSeed;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFiles;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class VolumeReconcilerTest extends ReconcilerFixture {
  VolumeReconcilerTest() {
    super(state -> state.definitions().orElseThrow());
  }

  @Test
  void appliesTheRatesAndThenStartsNoMorePrograms() {
    tick();
    assertThat(file()).contains("c-max-rate 8192k;", "c-min-rate 8192k;");
    host.clearCommands();
    tick();
    assertThat(commands()).isEmpty();
  }

  @Test
  void shortensTheWaitForThePeerOfARunningVolume() {
    host.answer("events2", 0, "exists resource name:web role:Primary suspended:no\n");
    host.answer(
        "show",
        0,
        """
        resource web {
            _remote_host {
                address\t\t\tipv4 10.0.0.2:7900;
            }
            net {
                max-buffers     \t80000;
                ko-count        \t7; # default
                allow-two-primaries\tno; # default
            }
            _this_host {
                address\t\t\tipv4 10.0.0.1:7900;
            }
        }
        """);
    List.of("net-options", "resource-options", "disk-options")
        .forEach(verb -> host.answer(verb, 0, ""));

    tick();

    assertThat(host.commands())
        .filteredOn(call -> call.verb().equals("net-options"))
        .singleElement()
        .asString()
        .contains("--ko-count=3");
  }

  @Test
  void leavesTheFileToAJobButTunesItsResync() {
    tick(job(JobAction.ATTACH));
    assertThat(commands()).isEmpty();
    tick(job(JobAction.WAIT_UNTIL_SYNCED));
    assertThat(commands()).containsExactly("drbdsetup");
    assertThat(file()).doesNotContain("8192k");
  }

  @Test
  void writesAMissingSeedAndReportsAFailure() {
    volume = VOLUME.withSeed(Optional.of(new CloudInitSeed("/seed.iso", new TreeMap<>())));
    Runnable repair = host.answer("xorrisofs", 1, "");
    tick();
    assertThat(reported).singleElement().asString().contains("xorrisofs");

    repair.run();
    tick();
    assertThat(commands()).containsSubsequence("xorrisofs", "mv");
    assertThat(reported).isEmpty();
  }

  @Test
  void followsItsOwnLinkOnceTheHostHasTheAddress() {
    var former = new LedgerEntry.DefinitionsApplied(Instant.EPOCH, YAML, "root", "");
    yaml = YAML.replace("10.0.0.", "10.7.0.");
    tick(former);
    assertThat(requested).isEmpty();

    host.addresses.addAll(List.of("10.0.0.1", "10.7.0.1", "10.1.0.1"));
    tick(former);
    assertThat(requested).containsOnly("10.7.0.1");

    volume = VOLUME.withReplicasOn(ALICE, own -> own.withAddress("10.7.0.1"));
    tick(former);
    assertThat(file()).contains("ipv4 10.7.0.1:7900;", "ipv4 10.0.0.2:7900;");
  }

  @Test
  void keepsAWorkingAddressThatTheAdministratorHasWritten() {
    host.write(DrbdConfigFile.path(VOLUME), file().replace("10.0.0.", "172.16.0."));
    host.addresses.addAll(List.of("10.0.0.1", "172.16.0.1"));
    tick();
    assertThat(file()).contains("172.16.0.1:", "172.16.0.2:");
  }

  private static LedgerEntry job(JobAction action) {
    JobPlan plan =
        new JobPlan(
            JobPlan.JobKind.REPLACE_DISK,
            List.of(VOLUME),
            List.of(new JobStep(action, WEB, List.of(ALICE))),
            List.of(),
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return new LedgerEntry.JobChanged(
        Instant.EPOCH, JobUpdate.start(1, plan, "root", Instant.EPOCH), "");
  }

  @Test
  void filesFollowARenumberedLink() {
    var addresses = new TreeMap<>(VOLUME.addresses());
    volume =
        ManagedVolume.ofFile(
                WEB,
                "id",
                4096,
                new VolumeFiles(
                    new ResourceId("images"), "/srv/xen", "gfs2", addresses, new TreeMap<>()))
            .withComplete(true);
    yaml = YAML.replace("10.0.0.1", "10.7.0.1");
    host.addresses.add("10.7.0.1");
    tick();
    assertThat(requested).containsOnly("10.7.0.1");
  }
}
