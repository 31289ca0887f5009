package ha.vm.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.plan.ThreeServers.CAROL;
import static ha.vm.plan.ThreeServers.GIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.JobState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The servers of a new VM in a cluster of three. */
final class NewVmPairTest {
  private final ThreeServers servers = new ThreeServers();
  private String yaml = ThreeServers.YAML + "vms:\n";

  @Test
  void equalVmsAreSpreadOverAllServers() throws Refusal {
    assertThat(created("a", "")).containsExactly(ALICE, BOB);
    assertThat(created("b", "")).containsExactly(ALICE, CAROL);
    assertThat(created("c", "")).containsExactly(BOB, CAROL);
  }

  @Test
  void theScarcerOfDiskAndMemoryDecides() throws Refusal {
    servers.freeBytes.put(ALICE, 15 * GIB);
    assertThat(created("a", "")).containsExactly(BOB, CAROL);

    servers.freeBytes.put(ALICE, 100 * GIB);
    servers.freeBytes.put(BOB, 5000 * GIB);
    servers.memory.put(BOB, 8 * GIB);
    assertThat(created("b", "")).containsExactly(ALICE, CAROL);
  }

  @Test
  void aDiskThatFitsOutranksFreeMemory() throws Refusal {
    servers.freeBytes.put(ALICE, 9 * GIB);
    servers.memory.putAll(Map.of(BOB, 5 * GIB, CAROL, 5 * GIB));

    for (String name : List.of("a", "b", "c")) {
      assertThat(created(name, "")).containsExactly(BOB, CAROL);
    }
  }

  @Test
  void serversThatCouldNotRunTheVmAreSkipped() throws Refusal {
    servers.bridges.put(ALICE, "br1");
    assertThat(created("a", "")).containsExactly(BOB, CAROL);

    servers.bridges.clear();
    servers.leader.members.remove(ALICE);
    assertThat(created("b", "")).containsExactly(BOB, CAROL);

    servers.bridges.put(BOB, "br1");
    assertThatThrownBy(() -> created("c", "")).hasMessageContaining("bridge br0 does not exist");
  }

  @Test
  void theOwnersChoicesAreKept() throws Refusal {
    servers.freeBytes.put(CAROL, 15 * GIB);

    assertThat(created("a", ", start-on: carol")).contains(CAROL);
    assertThat(created("b", ", storage: {nodes: [bob, carol]}")).containsExactly(BOB, CAROL);
  }

  @Test
  void theCommandWritesItsChoiceIntoTheConfiguration() throws Refusal {
    servers.freeBytes.put(BOB, 15 * GIB);
    ResourceId name = new ResourceId("a");

    servers.run(
        new VolumeRequest.CreateVm(
            name,
            GIB,
            1,
            Optional.empty(),
            Optional.of("/srv/debian.iso"),
            Optional.empty(),
            Optional.of(10 * GIB),
            VolumeRequest.StorageTarget.DEFAULT,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            true,
            true,
            new TreeMap<>()));

    assertThat(servers.volume(name).nodes()).containsExactly(ALICE, CAROL);
    assertThat(servers.leader.yaml()).contains("nodes: [alice, carol]");
  }

  private List<NodeName> created(String name, String more) throws Refusal {
    yaml +=
        "  %s: {memory: 4G, disks: {root: {size: 10G}}, networks: {lan: {bridge: br0}}%s}\n"
            .formatted(name, more);
    servers.leader.configure(yaml);
    ResourceId vm = new ResourceId(name);
    assertThat(servers.run(new VolumeRequest.ApplyVm(vm, Optional.empty(), false)).state())
        .isEqualTo(JobState.DONE);
    return servers.volume(vm).nodes();
  }
}
