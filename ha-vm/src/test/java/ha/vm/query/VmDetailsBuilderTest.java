package ha.vm.query;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.guest.ConfiguredVm;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VmMessages.DiskDetails;
import ha.api.job.VmMessages.SettingDetails;
import ha.api.job.VmMessages.VmDetails;
import ha.host.domain.RunningVm;
import ha.host.domain.TypedVms;
import ha.host.domain.VmRenderer;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.vm.InvalidVmException;
import ha.vm.VmAllocator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VmDetailsBuilderTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
      vms:
        web:
          memory: MEMORY
          disks: {root: {size: 40G}}
          networks: {lan: {bridge: br0, vlan: 20}}
          raw: <description>canary</description>
      """;
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          new ResourceId("web-disk"),
          "0123456789abcdef",
          40L << 30,
          41L << 30,
          100,
          7900,
          List.of(
              new ManagedVolume.Backing(
                  new NodeName("bob"), "10.0.0.2", "ha", "web-disk", Optional.empty())),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());

  private static Definitions definitions(String memory) {
    return YamlReader.definitionsIn("test.yaml", YAML.replace("MEMORY", memory)).orElseThrow();
  }

  private static VmRecord record(String memory) throws InvalidVmException {
    return VmAllocator.create(
            WEB,
            Objects.requireNonNull(definitions(memory).vms().get(WEB)),
            new VmPlatform("pc-q35-7.2", "Westmere", List.of()),
            VOLUME,
            Map.of("root", new VmAllocator.DiskSource(0, VOLUME.device())),
            List.of())
        .withComplete(true);
  }

  private static VmDetails details(String memory, List<VmRecord> vms, Optional<RunningVm> guest) {
    Definitions resolved = new TypedVms(vms, List.of(VOLUME)).resolve(definitions(memory));
    return new VmDetailsBuilder(
            ConfiguredVm.named(resolved, WEB).orElseThrow(),
            resolved,
            new ManagedVolumeList(List.of(VOLUME), vms),
            guest)
        .build();
  }

  @Test
  void describesARunningVmWithoutItsRawSettings() throws InvalidVmException {
    VmRecord started = record("2G");
    Optional<RunningVm> guest =
        VmRenderer.of(started.hypervisor()).observe(VmRenderer.render(started));
    VmDetails details = details("4G", List.of(record("4G")), guest);

    assertThat(details.applied()).isTrue();
    assertThat(details.memoryBytes()).contains(4L << 30);
    assertThat(details.volumes()).containsExactly(VOLUME.name());
    assertThat(details.disks())
        .containsExactly(
            new DiskDetails(
                Optional.of("root"),
                Optional.of("vda"),
                "/dev/drbd100",
                Optional.of(40L << 30),
                false));
    assertThat(details.networks().getFirst().bridge()).contains("br0");
    assertThat(details.networks().getFirst().vlan()).contains(20);
    assertThat(details.pending()).singleElement().asString().startsWith("memory: 2G");
    assertThat(details.settings())
        .filteredOn(setting -> setting.key().equals("discard"))
        .flatExtracting(SettingDetails::choices)
        .containsExactly("true", "false");
    assertThat(Json.text(details)).doesNotContain("canary");
  }

  @Test
  void reportsAConfigurationThatNoJobHasApplied() throws InvalidVmException {
    assertThat(details("4G", List.of(record("2G")), Optional.empty()).applied()).isFalse();
    VmDetails uncreated = details("4G", List.of(), Optional.empty());
    assertThat(uncreated.applied()).isFalse();
    assertThat(uncreated.disks()).isEmpty();
  }
}
