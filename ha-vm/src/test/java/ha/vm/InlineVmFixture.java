package ha.vm;

import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.vm.job.VmResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Sets up a VM with an inline definition, as the releases before 1.0.0 left it. */
public final class InlineVmFixture {
  private InlineVmFixture() {}

  public static VolumeRequest volumeOf(ResourceId vm) {
    return new VolumeRequest.CreateVolume(
        volumeName(vm),
        1L << 30,
        VolumeRequest.StorageTarget.DEFAULT,
        Optional.empty(),
        Optional.empty());
  }

  /** Adds the VM to the configuration. The job of {@link #volumeOf} must have ended. */
  public static void define(TestLeader leader, ResourceId vm) throws Refusal {
    ManagedVolume volume = leader.record.volume(volumeName(vm)).orElseThrow();
    var values =
        Map.of(
            "hypervisor",
            "kvm",
            "memory",
            "1GiB",
            "cpus",
            "1",
            "disks.root.size",
            "1GiB",
            "networks.lan.bridge",
            "br0",
            "iso",
            "/srv/debian.iso");
    var spec = new VmSpec(List.of("root"), List.of("lan"), false, new TreeMap<>(values));
    var platform = new VmPlatform("pc-q35-7.2", "EPYC", List.of());
    String definition = InlineVms.definition(InlineVms.record(vm, spec, platform, volume));
    var planned = new PlannedVm(vm, spec.hypervisor(), definition, Optional.empty(), true);
    leader.configure(new VmResource(planned, volume).addedTo(leader.yaml()));
  }

  private static ResourceId volumeName(ResourceId vm) {
    return new ResourceId(VmSpec.defaultVolume(vm.value()));
  }
}
