package ha.cli.command.config;

import ha.api.ApiError.Kind;
import ha.api.ApplyAnswer;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.PlannedChange;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestOutcome;
import ha.cli.command.volume.JobFollower;
import ha.cli.command.volume.JobStarter;
import ha.cli.input.DefinitionsFile;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.Durations;
import ha.model.ResourceId;
import ha.model.job.Job;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Previews and follows the jobs that the cluster starts for the VMs of a configuration. */
record AppliedVms(Context context, RequestOptions options, JobStarter jobs) {
  /** Fails if a node or its hypervisor refuses a VM. */
  ApplyAnswer checked(DefinitionsFile file, ApplyAnswer dry) {
    List<String> warnings = new ArrayList<>(dry.plan().warnings());
    for (ApplyAnswer.VmPreview vm : dry.vms()) {
      if (!vm.edited() || dry.base() == 0) {
        continue;
      }
      try {
        jobs.send(new ApplyVm(vm.name(), Optional.of(file.text()), false), true)
            .warnings()
            .forEach(warning -> warnings.add(vm.name() + ": " + warning));
      } catch (CommandFailure e) {
        if (e.error().kind() != Kind.DENIED) {
          throw e.error().is(VolumeError.VM_CHANGE_INVALID)
              ? e
              : new CommandFailure(
                  e.error().withMessage("VM " + vm.name() + ": " + e.error().message()));
        }
        warnings.add(
            "the nodes have not checked " + vm.name() + ", because that requires the admin role");
      }
    }
    return dry.with(List.of(), dry.plan().withWarnings(warnings));
  }

  /** Adds the preview of a command's job to that of its configuration. */
  static ApplyAnswer withJob(ApplyAnswer dry, ResourceId vm, JobAnswer job) {
    List<ApplyAnswer.VmPreview> vms = new ArrayList<>(dry.vms());
    vms.add(
        new ApplyAnswer.VmPreview(
            vm, job.changes().stream().map(PlannedChange::text).toList(), true));
    List<String> warnings =
        Stream.concat(dry.plan().warnings().stream(), job.warnings().stream())
            .filter(text -> !dry.plan().risks().contains(text))
            .toList();
    return new ApplyAnswer(
        dry.base(),
        dry.findings(),
        dry.diff(),
        dry.plan().withWarnings(warnings),
        dry.revision(),
        dry.cursor(),
        vms,
        dry.losses(),
        dry.kept());
  }

  static void show(Page page, ApplyAnswer answer) {
    for (ApplyAnswer.VmPreview vm : answer.vms()) {
      if (!vm.changes().isEmpty()) {
        page.heading("VM " + vm.name());
        vm.changes().forEach(change -> page.add(Line.of("  "), change));
      }
    }
  }

  /** The leader starts the jobs anyway. The request finds each one, or repeats a failed one. */
  List<String> awaitFailures(ApplyAnswer answer) {
    List<String> failures = new ArrayList<>();
    Map<ResourceId, Job> started = new LinkedHashMap<>();
    for (ApplyAnswer.VmPreview vm : answer.vms()) {
      try {
        jobs.send(new ApplyVm(vm.name(), Optional.empty(), false), false)
            .job()
            .filter(_ -> options.waits())
            .ifPresent(job -> started.put(vm.name(), job));
      } catch (CommandFailure e) {
        failures.add(vm.name() + ": " + e.error().message());
      }
    }
    started.forEach((vm, job) -> {
      RequestOutcome outcome = new JobFollower(context).outcome(job, Durations.MAX);
      if (!outcome.ok()) {
        failures.add(vm + ": " + outcome.text());
      } else if (!context.json()) {
        context.print(context.page().add(Line.GOOD, outcome.text()));
      }
    });
    return failures;
  }
}
