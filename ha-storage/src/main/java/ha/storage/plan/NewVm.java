package ha.storage.plan;

import ha.api.Refusal;
import ha.api.job.CloudInitSettings;
import ha.api.job.VolumeRequest.CreateVm;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.ledger.EntryLimits;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.storage.job.JobContext;
import ha.vm.CloudInitFiles;
import ha.vm.InlineVms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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
    VmSpec spec = spec(request, hosts);
    VmPlatform platform = new VmPlatform(hosts.machineType(), hosts.cpuModel(), List.of());
    ManagedVolume volume =
        request
            .cloudInit()
            .map(_ ->
                new CloudInitFiles(InlineVms.record(request.name(), spec, platform, disk)).seed())
            .map(seed -> disk.withSeed(Optional.of(seed)))
            .orElse(disk);
    if (!EntryLimits.FIELDS.clamp(volume).equals(volume)) {
      throw Preflight.invalid(
          "the SSH keys and the other cloud-init settings exceed 8 KiB",
          "give fewer keys with --ssh-key, and add the others in the guest");
    }
    List<String> warnings = new ArrayList<>(hosts.capacityWarnings());
    if (request.cloudInit().filter(settings -> settings.sshKeys().isEmpty()).isPresent()) {
      warnings.add("Without --ssh-key, you cannot log in to a cloud image, which has no password.");
    }
    return new NewVm(
        new PlannedVm(
            request.name(),
            hosts.hypervisor(),
            InlineVms.definition(InlineVms.record(request.name(), spec, platform, volume)),
            request.image(),
            request.start()),
        volume,
        warnings);
  }

  private static VmSpec spec(CreateVm request, VmHosts hosts) throws Refusal {
    SortedMap<String, String> values = new TreeMap<>();
    values.put("hypervisor", hosts.hypervisor().text());
    values.put(VmSpec.MEMORY, Sizes.text(request.memoryBytes()));
    values.put(VmSpec.CPUS, String.valueOf(request.cpus()));
    values.put("networks.lan.bridge", hosts.bridge());
    request.iso().ifPresent(iso -> values.put("iso", iso));
    CloudInitSettings guest = request.cloudInit().orElse(CloudInitSettings.NONE);
    guest.user().ifPresent(user -> values.put("cloud-init.user", user));
    guest.address().ifPresent(address -> values.put("cloud-init.address", address));
    guest.gateway().ifPresent(gateway -> values.put("cloud-init.gateway", gateway));
    values.put("cloud-init.ssh-keys", String.join("\n", guest.sshKeys()));
    values.put("cloud-init.dns", String.join("\n", guest.nameServers()));
    return new VmSpec(
        List.of(InlineVms.DISK),
        List.of(InlineVms.NETWORK),
        request.cloudInit().isPresent(),
        values);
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
