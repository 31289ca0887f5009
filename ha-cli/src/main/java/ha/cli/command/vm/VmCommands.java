package ha.cli.command.vm;

import ha.api.ApiError;
import ha.api.Order;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.vm.VmView.VmSummary;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl vm}. */
public record VmCommands(Context context) {
  static final ResourceId NONE = new ResourceId("none");

  public CommandLine group() {
    return CommandGroup.of(
        "vm",
        "Create and manage virtual machines on KVM or Xen.",
        "use the subcommand 'create', 'list', 'show', 'console', 'resize', 'remove', 'adopt' or"
            + " 'setup-ssh'",
        new CreateVmCommand(context),
        new ListVmsCommand(),
        new ShowVmCommand(),
        new VmConsoleCommand(context),
        new ResizeVmCommand(context),
        new RemoveVmCommand(context),
        new AdoptVmCommand(context),
        new SetUpSshCommand());
  }

  /** Clears the stop override of a VM that is not in the configuration, if there is one. */
  static void clearStop(Context context, ResourceId name, String reason) {
    Session session = new Session(context);
    String key = new OperatorOverride.TargetRole(name, Role.STOPPED, Optional.empty()).key();
    if (session.status().overrides().stream().anyMatch(fact -> fact.override().key().equals(key))) {
      session.order(new Order.TargetRoleOrder(name, Role.STARTED, Optional.empty(), reason));
    }
  }

  /** For the earlier parts of a command, because its JSON output must be one document. */
  static Context withoutJson(Context context) {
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

  @Command(name = "list", description = "List the VMs, with their nodes and sizes.")
  final class ListVmsCommand implements Callable<Integer> {
    @Override
    public Integer call() {
      List<VmSummary> vms =
          ClusterVm.all(new Session(context)).stream().map(VmSummary::of).toList();
      context.show(vms, page -> VmView.list(page, vms));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "setup-ssh",
      description = {
        "Set up SSH between the two nodes of a VM, which live migration needs.",
        "Use it after adopting a VM or replacing a server. hactl vm create does it automatically."
      })
  final class SetUpSshCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "VM whose disk is a volume of the cluster.")
    private ResourceId name = NONE;

    @Override
    public Integer call() {
      ManagedVolume volume =
          ClusterVm.named(new Session(context), name).volumes().stream()
              .findFirst()
              .orElseThrow(() ->
                  new CommandFailure(
                      ApiError.Kind.REFUSED,
                      VolumeError.VM_UNSUPPORTED,
                      "no disk of " + name + " is a volume that the cluster has created",
                      Fix.advice("set up the keys with ssh-keygen and ssh-copy-id")));
      return new JobStarter(context, options).run(new VolumeRequest.SetUpSsh(volume.name()));
    }
  }

  @Command(name = "show", description = "Show the state, the size and the disks of a VM.")
  final class ShowVmCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "VM to show.")
    private ResourceId name = NONE;

    @Override
    public Integer call() {
      VmSummary vm = VmSummary.of(ClusterVm.named(new Session(context), name));
      context.show(vm, page -> VmView.show(page, vm));
      return ExitCode.OK;
    }
  }
}
