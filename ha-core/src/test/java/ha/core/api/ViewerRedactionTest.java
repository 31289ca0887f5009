package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.jobs.JobUpdate;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.job.VmTarget;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.HypervisorType;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ViewerRedactionTest extends HandlerScene {
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          WEB,
          "id",
          1,
          1,
          100,
          7900,
          List.of(new ManagedVolume.Backing(ALICE, "10.0.0.1", "ha", "web", Optional.empty())),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.of(
              new CloudInitSeed("/seed.iso", new TreeMap<>(Map.of("user-data", "CANARY-seed")))));

  @Test
  void onlyOperatorsReadTheConfigurationInJobsAndVolumes() {
    activeConfig = read(YAML + "access: {viewer: 'user:vera', operator: 'user:otto'}\n");
    commit(new LedgerEntry.VolumeChanged(AT, WEB, Optional.of(VOLUME)));
    commit(new LedgerEntry.JobChanged(AT, JobUpdate.start(1, creation(), "root", AT), ""));

    assertThat(get(Endpoints.JOBS, "otto"))
        .contains("CANARY-seed", "CANARY-xml", "CANARY-raw", "CANARY-user");
    assertThat(get(Endpoints.JOBS, "vera")).doesNotContain("CANARY").contains("4G", "ADD_VM");
    assertThat(get(Endpoints.MANAGED_VOLUMES, "otto")).contains("CANARY-seed");
    assertThat(get(Endpoints.MANAGED_VOLUMES, "vera")).doesNotContain("CANARY").contains("7900");
  }

  private static JobPlan creation() {
    var values = Map.of("memory", "4G", "raw", "CANARY-raw", "cloud-init.user", "CANARY-user");
    VmSpec spec = new VmSpec(List.of(), List.of(), true, new TreeMap<>(values));
    return new JobPlan(
        JobPlan.JobKind.CREATE_VM,
        List.of(VOLUME),
        List.of(new JobStep(JobAction.ADD_VM, WEB, List.of())),
        List.of(),
        0,
        Optional.empty(),
        Optional.empty(),
        Optional.of(new PlannedVm(WEB, HypervisorType.KVM, "CANARY-xml", Optional.empty(), true)),
        Optional.of(new VmTarget(WEB, Optional.of(spec), Optional.empty(), Optional.empty())),
        Optional.empty());
  }

  private String get(Endpoint<?, ?> endpoint, String user) {
    ApiCall call =
        new ApiCall(
            "GET",
            endpoint.path(),
            "",
            "",
            user + "@alice",
            Optional.of(List.of()),
            Optional.empty(),
            Optional.empty());
    ApiReply reply =
        reply(considered(handler, handler.call(1, call, this::leading, NOW), leading()));
    assertThat(reply.succeeded()).as(reply.body()).isTrue();
    return reply.body();
  }
}
