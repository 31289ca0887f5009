package ha.vm;

import ha.api.OvaMessages.OvaInterface;
import ha.api.OvaMessages.OvaOptions;
import ha.api.OvaMessages.OvaSummary;
import ha.api.OvaMessages.PlannedOva;
import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest.CreateVm;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.VmTarget;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Translates the VM of an OVA into the request that creates it, for {@code hactl vm import} and the
 * web console. The sizes and the firmware depend on the images, which only a job's planner reads.
 * The caller therefore sends {@link #probe} as a dry run, and passes the answer to {@link #plan}.
 *
 * @param onXen whether Xen is the default hypervisor of the node
 */
public record OvaImport(OvaVm vm, OvaFiles files, boolean onXen) {
  public OvaSummary summary() {
    return new OvaSummary(
        defaultName(),
        "'%s' with %s, %s of memory, %s, %s and %s"
            .formatted(
                vm.name(),
                Phrases.counted(vm.cpus(), "CPU"),
                Sizes.rounded(vm.memoryBytes()),
                vm.uefi() ? (vm.secureBoot() ? "UEFI with Secure Boot" : "UEFI") : "BIOS",
                Phrases.counted(vm.disks().size(), "disk"),
                Phrases.counted(vm.networks().size(), "network interface")),
        vm.memoryBytes(),
        vm.cpus(),
        interfaces(),
        vm.unused());
  }

  /** The request in which each disk has the size of its image. */
  public CreateVm probe(OvaOptions options) throws Refusal {
    SortedMap<String, String> stated = vm.hardware(isXen(options));
    if (!vm.uefi()) {
      // Without these keys, the daemon chooses the firmware from the disk.
      stated.keySet().removeAll(Set.of(VmSpec.FIRMWARE, VmSpec.OS));
    }
    return request(options, stated, _ -> Optional.empty());
  }

  /** Each disk gets its declared capacity or the size of its image, whichever is larger. */
  public PlannedOva plan(OvaOptions options, JobAnswer probed) throws Refusal {
    Optional<JobPlan> plan = probed.job().map(Job::plan);
    boolean uefi =
        plan.flatMap(JobPlan::target).flatMap(VmTarget::spec).filter(VmSpec::isUefi).isPresent();
    return new PlannedOva(
        request(
            options,
            (uefi ? vm.withUefi() : vm).hardware(isXen(options)),
            image -> plan.flatMap(planned -> largerCapacity(image, planned))),
        warnings(options, uefi));
  }

  private boolean isXen(OvaOptions options) {
    return options.hypervisor().map(type -> type == HypervisorType.XEN).orElse(onXen);
  }

  private List<String> warnings(OvaOptions options, boolean uefi) {
    List<String> warnings = new ArrayList<>();
    if (uefi && !vm.uefi()) {
      warnings.add("The VM gets UEFI, although the descriptor does not ask for it.");
    }
    if (vm.networks().isEmpty()) {
      warnings.add("The VM gets a network interface, although the file has none.");
    } else if (!options.newMacs() && vm.networks().stream().anyMatch(one -> one.mac().isEmpty())) {
      warnings.add("An interface has no MAC address in the file, so it gets a new one.");
    }
    if (vm.lacksDrivers()) {
      warnings.add(
          "This Windows has no drivers for SATA and e1000e. It boots only if you have installed"
              + " those, or the virtio drivers, before the export.");
    }
    return warnings;
  }

  private Optional<Long> largerCapacity(OvaVm.OvaImage image, JobPlan plan) {
    return plan.steps().stream()
        .filter(step -> step.image().equals(Optional.of(files.of(image))))
        .findFirst()
        .filter(copy -> plan.volume(copy).bytes() < image.capacityBytes())
        .map(_ -> image.capacityBytes());
  }

  private CreateVm request(
      OvaOptions options,
      SortedMap<String, String> values,
      Function<OvaVm.OvaImage, Optional<Long>> diskBytes)
      throws Refusal {
    for (int i = 1; i < vm.disks().size(); i++) {
      String disk = "disks.disk" + number(i, vm.disks()) + ".";
      switch (vm.disks().get(i)) {
        case OvaVm.OvaEmptyDisk empty -> values.put(disk + "size", VmSizes.text(empty.bytes()));
        case OvaVm.OvaImage image -> {
          diskBytes.apply(image).ifPresent(bytes -> values.put(disk + "size", VmSizes.text(bytes)));
          DiskImage source = files.of(image);
          values.put(disk + "image", source.path());
          source.member().ifPresent(member -> values.put(disk + "image-member", member));
          values.put(disk + "format", image.format().text());
          values.put(disk + "image-node", source.node().value());
        }
      }
    }
    addNetworks(options, values);
    values.putAll(options.settings());
    OvaVm.OvaImage boot = (OvaVm.OvaImage) vm.disks().getFirst();
    return new CreateVm(
        options.name(),
        options.memoryBytes().orElse(vm.memoryBytes()),
        vm.cpus(),
        Optional.of(files.of(boot)),
        Optional.empty(),
        Optional.empty(),
        diskBytes.apply(boot),
        options.target(),
        options.hypervisor(),
        options.bridge(),
        Optional.empty(),
        options.cloudInit(),
        options.setUpSsh(),
        options.start(),
        values);
  }

  /** Separate networks are joined on one bridge only on request. */
  private void addNetworks(OvaOptions options, Map<String, String> values) throws Refusal {
    for (OvaInterface nic : interfaces()) {
      String prefix = "networks." + nic.name() + ".";
      if (vm.networks().size() > 1 && !options.settings().containsKey(prefix + "bridge")) {
        throw Refusal.invalid(
            "the interface " + nic.name() + " has no bridge", "set " + prefix + "bridge");
      }
      nic.mac().filter(_ -> !options.newMacs()).ifPresent(mac -> values.put(prefix + "mac", mac));
    }
  }

  private List<OvaInterface> interfaces() {
    List<OvaVm.OvaNetwork> networks = vm.networks();
    if (networks.isEmpty()) {
      return List.of(new OvaInterface(InlineVms.NETWORK, "", Optional.empty()));
    }
    return IntStream.range(0, networks.size())
        .mapToObj(i ->
            new OvaInterface(
                InlineVms.NETWORK + (i == 0 ? "" : number(i, networks)),
                networks.get(i).name(),
                networks.get(i).mac()))
        .toList();
  }

  /** The leader adds the devices in the order of their names, so 02 must come before 10. */
  private static String number(int index, List<?> devices) {
    String digits = String.valueOf(index + 1);
    return "0".repeat(String.valueOf(devices.size()).length() - digits.length()) + digits;
  }

  private Optional<ResourceId> defaultName() {
    String plain =
        Normalizer.normalize(vm.name(), Normalizer.Form.NFD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^-|-$", "");
    return Optional.of(plain).filter(name -> name.matches("[a-z].{0,34}")).map(ResourceId::new);
  }
}
