package ha.vm.query;

import ha.agents.guest.ConfiguredVm;
import ha.agents.vm.VmDefinition;
import ha.agents.vm.VmParameters;
import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.VmErrors;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VmResizePlan;
import ha.api.job.VmResizeRequest;
import ha.api.job.VolumeRequest;
import ha.jobs.ClusterApi;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import ha.model.yaml.syntax.Yaml;
import ha.model.yaml.syntax.YamlEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Edits the memory and the CPUs of a VM in the text of the configuration, for {@code hactl} and the
 * web console. It applies nothing. It waits for other nodes, so the core must not call it.
 */
public record VmResizePlanner(ClusterApi cluster) {
  public VmResizePlan plan(VmResizeRequest request) throws Refusal {
    Revision current = cluster.ask(Endpoints.CONFIG);
    Definitions definitions =
        cluster.parse(current).orElseThrow(() -> new Refusal(VmErrors.notFound(request.vm())));
    ConfiguredVm vm =
        ConfiguredVm.named(definitions, request.vm())
            .orElseThrow(() -> new Refusal(VmErrors.notFound(request.vm())));
    VmSpec spec = definitions.vms().get(vm.name());
    if (spec != null) {
      return typed(request, spec, current);
    }
    VmDefinition old = inlineDefinition(vm);
    long bytes = request.memoryBytes().orElse(old.memoryBytes());
    int cpus = request.cpus().orElse(old.cpus());
    if (request.memoryBytes().isEmpty() && request.cpus().isEmpty()) {
      return new VmResizePlan(current.number(), current.yaml(), bytes, cpus);
    }
    String yaml = edited(current.yaml(), vm.name().value(), resized(old, request, bytes, cpus));
    if (request.memoryBytes().isPresent()) {
      requireMemory(definitions, vm, bytes);
    }
    return new VmResizePlan(current.number(), yaml, bytes, cpus);
  }

  private VmResizePlan typed(VmResizeRequest request, VmSpec spec, Revision current)
      throws Refusal {
    long bytes = request.memoryBytes().orElse(spec.memoryBytes());
    int cpus = request.cpus().orElse(spec.cpus());
    requireSizes(bytes, cpus);
    String yaml =
        request.asChange().set().isEmpty()
            ? current.yaml()
            : cluster
                .ask(Endpoints.START_JOB, new JobRequest(request.asChange(), true, ""))
                .yaml()
                .orElseThrow();
    return new VmResizePlan(current.number(), yaml, bytes, cpus);
  }

  private static VmDefinition inlineDefinition(ConfiguredVm vm) throws Refusal {
    if (vm.file().isPresent()) {
      throw new Refusal(
          VolumeError.VM_UNSUPPORTED,
          vm.name() + " is defined in " + vm.file().get() + ", which the cluster does not change",
          Fix.hactl("restart", vm.name()).after("edit that file on every node, and run"));
    }
    return vm.definition().orElseThrow(() -> manualEdit("the VM's definition is invalid"));
  }

  private static void requireSizes(long bytes, int cpus) throws Refusal {
    Optional<String> problem = VmSizes.problem(bytes, cpus);
    if (problem.isPresent()) {
      throw Refusal.invalid(problem.get(), "use values such as 4 GiB of memory and 2 CPUs");
    }
  }

  private static VmDefinition resized(
      VmDefinition old, VmResizeRequest request, long bytes, int cpus) throws Refusal {
    requireSizes(bytes, cpus);
    try {
      VmDefinition next = request.memoryBytes().isEmpty() ? old : old.withMemory(bytes >> 20);
      next = request.cpus().isEmpty() ? next : next.withCpus(cpus);
      if (next.memoryBytes() != bytes || next.cpus() != cpus) {
        throw manualEdit("the VM's definition has no plain value to replace");
      }
      return next;
    } catch (IllegalArgumentException e) {
      throw manualEdit("cannot resize " + request.vm() + ": " + e.getMessage());
    }
  }

  private static String edited(String yaml, String name, VmDefinition definition) throws Refusal {
    YamlEdit edit =
        YamlEdit.of(yaml).orElseThrow(() -> manualEdit("the configuration is not valid YAML"));
    List<String> path = new ArrayList<>(List.of("resources"));
    for (Yaml.Entry parent : edit.root().entries("resources")) {
      if (parent.value().get("group").filter(members -> members.has(name)).isPresent()) {
        path.addAll(List.of(parent.key(), "group"));
      }
    }
    path.addAll(List.of(name, "with", VmParameters.DEFINITION));
    try {
      return edit.put(path, definition.text()).text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw manualEdit(
          "cannot change '"
              + e.getMessage()
              + "' without changing other settings; it may be shared through a YAML anchor");
    }
  }

  /** Otherwise, the restart would stop a VM that cannot start again. */
  private void requireMemory(Definitions definitions, ConfiguredVm vm, long bytes) throws Refusal {
    Optional<NodeName> active =
        cluster.ask(Endpoints.STATUS).resource(vm.name()).flatMap(ResourceStatus::activeNode);
    Stream<NodeName> replicas =
        vm
            .volumes(
                ConfiguredVm.ownership(
                    definitions, cluster.ask(Endpoints.MANAGED_VOLUMES).volumes()))
            .stream()
            .flatMap(volume -> volume.nodes().stream());
    VolumeRequest check =
        new VolumeRequest.CheckVmMemory(
            Stream.concat(active.stream(), replicas).distinct().toList(),
            vm.isXen() ? HypervisorType.XEN : HypervisorType.QEMU,
            bytes);
    cluster.ask(Endpoints.START_JOB, new JobRequest(check, true, ""));
  }

  private static Refusal manualEdit(String message) {
    return new Refusal(
        ApiError.Kind.INVALID,
        RequestError.MANUAL_EDIT_REQUIRED,
        message,
        Fix.hactl("config", "edit"));
  }
}
