package ha.vm.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.job.JobState;
import ha.storage.job.VolumeResources;
import ha.vm.VmCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of the configuration that {@code hactl vm rename} changes. */
final class RenameReferencesTest {
  /** Each {@code NAME} is a reference to the VM. The fence devices have the user {@code ha}. */
  private static final String REFERENCES =
      """
        proxy: {agent: dummy, depends-on: NAME, x-owner: ha}
        probe: {agent: dummy, container: NAME, with: {state: ha}}
        ha.stop: {agent: dummy}
      vms:
        NAME: {disks: {root: {size: 1G}}}
      tags: {node: [&ha NAME], all: [*ha, ha.stop]} # ha
      constraints:
        - {order: [NAME.start, other], id: ha}
        - {order: [ha.stop, {resource: "NAME", action: start}]}
        - {apart: ['NAME', other]}
        - {location: NAME, node: alice, score: 5}
        - {location: other, rule: {attribute: "fail-count-NAME#start_0", is: ha}, score: 5}
        - {ticket: ha, resources: [NAME]}
        - {order-sets: [{resources: [NAME]}, {resources: [probe]}]}
      backup:
        repository: /mnt/ha
        exclude: NAME
        test-skip-boot: [NAME]
        schedules: {NAME: "03:00"}
      """;

  private final VmCluster cluster = new VmCluster(TestLeader.YAML);

  @ParameterizedTest
  @ValueSource(strings = {"ha", "ipmi", "alice-bmc", "backup", "order", "memory", "start"})
  void allReferencesChangeAndNothingElse(String name) throws Refusal {
    rename(name, REFERENCES.replace("NAME", name));

    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    String expected = TestLeader.YAML + REFERENCES.replace("NAME", "home");
    assertThat(cluster.leader.yaml())
        .startsWith(expected.substring(0, expected.indexOf("vms:")))
        .endsWith(expected.substring(expected.indexOf("tags:")));
  }

  @Test
  void theBmcAccountKeepsItsName() throws Refusal {
    rename("ha", "vms:\n  ha: {disks: {root: {size: 1G}}}\n");

    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    assertThat(cluster.leader.yaml()).contains("user: ha,").doesNotContain("user: home");
  }

  @Test
  void anAliasThatIsAlsoAnotherSettingIsRefused() {
    String yaml =
        """
        vms:
          web: {disks: {root: {size: 1G}}, description: &name web}
        tags: {all: [*name]}
        """;

    assertThatThrownBy(() -> rename("web", yaml))
        .hasMessage(VolumeResources.manualEdit(new ResourceId("web")).getMessage());
  }

  @Test
  void aPatternThatNoLongerMatchesCausesAWarning() throws Refusal {
    String yaml =
        """
        vms:
          web: {disks: {root: {size: 1G}}}
        constraints:
          - {location: {matching: ^web}, node: alice, score: 5}
          - {location: {matching: e}, node: bob, score: 5}
        """;

    assertThat(rename("web", yaml).warnings()).singleElement().asString().contains("'^web'");
  }

  private JobAnswer rename(String name, String yaml) throws Refusal {
    ResourceId vm = new ResourceId(name);
    cluster.leader.configure(TestLeader.YAML + yaml);
    cluster.create(vm);
    cluster.stop(vm);
    return cluster.submit(new VolumeRequest.RenameVm(vm, new ResourceId("home")));
  }
}
