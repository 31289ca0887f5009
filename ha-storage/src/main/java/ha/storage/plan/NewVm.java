package ha.storage.plan;

import ha.api.Refusal;
import ha.api.job.VolumeRequest.CreateVm;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.ledger.EntryLimits;
import ha.model.ownership.GuestIdentity;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import ha.storage.job.JobContext;
import ha.storage.vm.CloudInitFiles;
import ha.storage.vm.NewDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A VM and its volume, as a job would create them. */
record NewVm(PlannedVm vm, ManagedVolume volume, List<String> warnings) {
  private static final long MIB = 1 << 20;

  /** {@code existing} is the volume that the request names. */
  static NewVm of(
      JobContext context, Preflight preflight, CreateVm request, Optional<ManagedVolume> existing)
      throws Refusal {
    VmHosts hosts =
        new VmHosts(
            preflight,
            request,
            existing.isPresent() ? existing.get().nodes() : preflight.pair(request.target()));
    String name = request.name().value();
    ManagedVolume disk =
        existing.isPresent()
            ? existing.get()
            : new NewVolumes(context, preflight, request.target())
                .allocate(
                    new ResourceId(name + "-disk"),
                    diskBytes(request, hosts),
                    Optional.empty(),
                    Optional.empty());
    // The guest on the volume knows its MAC address, so a later VM on it must get the same one.
    String id = GuestIdentity.of(disk).digits();
    ManagedVolume volume =
        request
            .cloudInit()
            .map(settings -> new CloudInitFiles(hosts.hypervisor(), name, id, settings).seed())
            .map(seed -> disk.withSeed(Optional.of(seed)))
            .orElse(disk);
    if (!EntryLimits.FIELDS.clamp(volume).equals(volume)) {
      throw Preflight.invalid(
          "the SSH keys and the other cloud-init settings exceed 8 KiB",
          "give fewer keys with --ssh-key, and add the others in the guest");
    }
    NewDomain domain =
        new NewDomain(
            hosts.hypervisor(),
            name,
            id,
            request.memoryBytes() / MIB,
            request.cpus(),
            hosts.machineType(),
            hosts.cpuModel(),
            hosts.bridge(),
            volume.device(),
            volume.seed().map(CloudInitSeed::path),
            request.iso());
    List<String> warnings = new ArrayList<>(hosts.capacityWarnings());
    if (request.cloudInit().filter(settings -> settings.sshKeys().isEmpty()).isPresent()) {
      warnings.add("Without --ssh-key, you cannot log in to a cloud image, which has no password.");
    }
    return new NewVm(
        new PlannedVm(
            request.name(),
            hosts.hypervisor(),
            domain.definition(),
            request.image(),
            request.start()),
        volume,
        warnings);
  }

  private static long diskBytes(CreateVm request, VmHosts hosts) throws Refusal {
    if (request.iso().isPresent()) {
      hosts.requireIso(request.iso().get());
      return request.diskBytes().orElseThrow();
    }
    long minimum = hosts.imageBytes(request.image().orElseThrow());
    long bytes = request.diskBytes().orElse(minimum);
    if (bytes < minimum) {
      throw Preflight.invalid(
          "the disk in the image has " + Sizes.rounded(minimum) + ", which is more than --disk",
          "use at least --disk " + Math.ceilDiv(minimum, MIB) + "M");
    }
    return bytes;
  }
}
