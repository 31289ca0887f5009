package ha.cli.command.vm;

import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.vm.VmView.VmSummary;
import ha.model.ResourceId;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hactl vm}. */
public record VmCommands(Context context) {
  static final ResourceId NONE = new ResourceId("none");

  public CommandLine group() {
    return CommandGroup.of(
        "vm",
        "Create and manage virtual machines on KVM or Xen.",
        "use the subcommand 'create', 'list', 'show', 'console', 'resize', 'remove' or 'adopt'",
        new CreateVmCommand(context),
        new ListVmsCommand(),
        new ShowVmCommand(),
        new VmConsoleCommand(context),
        new ResizeVmCommand(context),
        new RemoveVmCommand(context),
        new AdoptVmCommand(context));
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
