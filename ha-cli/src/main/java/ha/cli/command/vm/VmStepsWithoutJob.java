package ha.cli.command.vm;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.RequestError;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.config.ResourceEditor;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.Verdict;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.host.ToolQuery;
import ha.host.libvirt.LibvirtDriver;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Removes or adopts a VM in maintenance mode, in which the cluster runs no jobs. */
record VmStepsWithoutJob(
    Context context, RequestOptions options, PreviewOptions preview, ResourceId name) {
  int adopt(Revision current, String yaml, boolean xen) {
    if (!preview.dryRun()) {
      clearStop();
    }
    return new ResourceEditor(context, options, preview)
        .applyText(
            current, yaml, "adopted resource " + name, true, xen ? () -> {} : this::undefine);
  }

  private void undefine() {
    LocalTools tools = new LocalTools(context);
    boolean persistent =
        tools
            .query(LibvirtDriver.SYSTEM.persistentNames())
            .map(names -> names.contains(name.value()))
            .orElse(true);
    if (persistent
        && tools.query(ToolQuery.text(LibvirtDriver.SYSTEM.undefine(name.value()))).isEmpty()) {
      context
          .err()
          .println(
              "libvirt still has its own definition. Run: virsh undefine --keep-nvram " + name);
    }
  }

  int remove(Order stop, ResourceEditor.ResourceChange removal, List<ManagedVolume> delete) {
    int code = new RequestRunner(withoutJson(), options).carryOut(stop, Verdict.stopped(name));
    if (code == ExitCode.OK) {
      code =
          new ResourceEditor(delete.isEmpty() ? context : withoutJson(), options, preview)
              .run("removed", name, removal, this::clearStop);
    }
    for (ManagedVolume volume : delete) {
      if (code == ExitCode.OK) {
        requireSameVolume(volume);
        code =
            new JobStarter(
                    volume.equals(delete.getLast()) ? context : withoutJson(),
                    JobOptions.of(options, preview))
                .run(new VolumeRequest.RemoveVolume(volume.name()));
      }
    }
    return code;
  }

  /** The question and the shutdown can take long enough for the volume's name to be reused. */
  private void requireSameVolume(ManagedVolume confirmed) {
    if (new Session(context)
        .ask(Endpoints.MANAGED_VOLUMES).volumes().stream()
            .noneMatch(volume -> volume.id().equals(confirmed.id()))) {
      throw new CommandFailure(
          RequestError.CLUSTER_STATE_CHANGED,
          name
              + " was removed, but another command has already deleted its volume "
              + confirmed.name(),
          Fix.hactl("volume", "list"));
    }
  }

  /** Clears the stop override of a VM that is not in the configuration, if there is one. */
  private void clearStop() {
    Session session = new Session(context);
    String key = new OperatorOverride.TargetRole(name, Role.STOPPED, Optional.empty()).key();
    if (session.status().overrides().stream().anyMatch(fact -> fact.override().key().equals(key))) {
      session.order(
          new Order.TargetRoleOrder(name, Role.STARTED, Optional.empty(), options.reason()));
    }
  }

  /** For the earlier parts of a command, because its JSON output must be one document. */
  private Context withoutJson() {
    return context.json()
        ? new Context(
            context.in(),
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
            context.err(),
            context.environment(),
            context.surroundings(),
            context.options())
        : context;
  }
}
