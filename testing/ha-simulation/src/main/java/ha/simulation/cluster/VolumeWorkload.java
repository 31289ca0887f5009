package ha.simulation.cluster;

import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.vm.InlineVms;
import ha.vm.job.VmResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The command that creates the volume of a run, and with it the resource that writes to it. */
public enum VolumeWorkload {
  /** {@code hactl vm create web}. */
  VM("web-disk", "web"),
  /** {@code hactl volume create data} with a file system. */
  FILE_SYSTEM("data", "data-fs"),
  SECOND_VM("db-disk", "db"),
  THIRD_VM("mail-disk", "mail");

  private static final long GIB = 1L << 30;

  private final String volume;
  private final String user;

  VolumeWorkload(String volume, String user) {
    this.volume = volume;
    this.user = user;
  }

  public ResourceId volume() {
    return new ResourceId(volume);
  }

  public String user() {
    return user;
  }

  /** The cluster without any resource, but with the oracle's rules for the ones to be created. */
  public static Blueprint emptied(Blueprint cluster, List<VolumeWorkload> workloads) {
    String yaml = cluster.yaml().substring(0, cluster.yaml().indexOf("\nresources:") + 1);
    return new Blueprint(
        cluster.nodes(),
        yaml,
        Blueprint.read(yaml).definitions().orElseThrow(),
        workloads.stream()
            .flatMap(w ->
                Stream.of(
                    new Blueprint.Duty(w.volume, w.volume, Blueprint.Spread.PAIR),
                    new Blueprint.Duty(w.user, w.user, Blueprint.Spread.ONCE)))
            .toList(),
        workloads.stream().map(w -> new Blueprint.Need(w.user, w.volume, true, true)).toList(),
        cluster.hardware());
  }

  /** The job for two KVM hosts with a blank disk each. The product chooses a VM's host. */
  public JobMessages.JobSubmission job(List<NodeName> pair) {
    return job(pair, Map.of());
  }

  /** As {@link #job(List)}, but a VM starts on the first host. */
  public JobMessages.JobSubmission jobOnFirstHost(List<NodeName> pair) {
    return job(pair, Map.of(VmSpec.START_ON, pair.getFirst().value()));
  }

  /** The job that creates only the volume, for {@link #withInlineVm}. */
  public JobMessages.JobSubmission volumeJob(List<NodeName> pair) {
    return submission(
        new VolumeRequest.CreateVolume(
            volume(), GIB, blankDisks(pair), Optional.empty(), Optional.empty()),
        pair);
  }

  /** Adds the VM to the configuration as the releases before 1.0.0 did. */
  public String withInlineVm(String yaml, ManagedVolume disk) {
    ResourceId name = new ResourceId(user);
    var spec =
        new VmSpec(
            List.of(InlineVms.DISK),
            List.of(InlineVms.NETWORK),
            false,
            new TreeMap<>(Map.of("memory", "1GiB", "cpus", "1", "networks.lan.bridge", "br0")));
    var platform = new VmPlatform("pc-q35-7.2", "qemu64", List.of());
    String definition = InlineVms.definition(InlineVms.record(name, spec, platform, disk));
    var vm = new PlannedVm(name, HypervisorType.KVM, definition, Optional.empty(), true);
    try {
      return new VmResource(vm, disk).addedTo(yaml);
    } catch (Refusal e) {
      throw new IllegalStateException(e);
    }
  }

  private static VolumeRequest.StorageTarget blankDisks(List<NodeName> pair) {
    return new VolumeRequest.StorageTarget(
        pair, Optional.empty(), new TreeMap<>(Map.of("*", "/dev/sdb")), Optional.empty());
  }

  private JobMessages.JobSubmission job(List<NodeName> pair, Map<String, String> settings) {
    VolumeRequest.StorageTarget disks = blankDisks(pair);
    VolumeRequest request =
        switch (this) {
          case VM, SECOND_VM, THIRD_VM ->
              new VolumeRequest.CreateVm(
                  new ResourceId(user),
                  GIB,
                  1,
                  Optional.of(
                      new DiskImage(
                          pair.getFirst(), "/srv/debian.qcow2", DiskImage.ImageFormat.QCOW2)),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  disks,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  true,
                  true,
                  new TreeMap<>(settings));
          case FILE_SYSTEM ->
              new VolumeRequest.CreateVolume(
                  new ResourceId(volume),
                  GIB,
                  disks,
                  Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv/data")),
                  Optional.empty());
        };
    return submission(request, pair);
  }

  /** The request with the inventories of two KVM hosts. */
  public static JobMessages.JobSubmission submission(VolumeRequest request, List<NodeName> pair) {
    return new JobMessages.JobSubmission(
        new JobMessages.JobRequest(request, false, ""),
        List.of(
            inventory(pair.getFirst(), "10.0.1.1", List.of()),
            inventory(pair.getLast(), "10.0.1.2", List.of())),
        new TreeMap<>());
  }

  /** A KVM host with a blank disk. */
  public static HostInventory inventory(
      NodeName node, String address, List<HostInventory.VolumeGroup> groups) {
    VmHost kvm =
        new VmHost(
            HypervisorType.KVM,
            List.of(),
            Optional.empty(),
            Optional.of(
                new VmHost.HypervisorFacts(
                    List.of(),
                    "pc-q35-7.2",
                    List.of("qemu64"),
                    16 * GIB,
                    8 * GIB,
                    0,
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty())),
            List.of("br0"),
            Optional.of(new VmHost.InspectedImage(GIB, Optional.empty())),
            Optional.empty());
    return new HostInventory(
        node,
        node.value(),
        List.of(address),
        List.of(),
        groups,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.of(new HostInventory.InspectedDisk(100 * GIB, Optional.empty(), Optional.empty())),
        false,
        Optional.empty(),
        new TreeMap<>(),
        Optional.of(kvm),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty());
  }
}
