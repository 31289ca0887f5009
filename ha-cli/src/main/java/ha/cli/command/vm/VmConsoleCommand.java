package ha.cli.command.vm;

import ha.agents.vm.VmParameters;
import ha.api.ApiError;
import ha.api.job.VolumeError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Fix;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hactl vm console}. */
@Command(
    name = "console",
    description = {
      "Connect to the serial console of a VM, on whichever node it runs. Press Ctrl+] to leave.",
      "Needs root, and for a VM on another node also ssh as root."
    })
final class VmConsoleCommand implements Callable<Integer> {
  private static final Duration POLL = Duration.ofMillis(500);

  private final Context context;

  @Parameters(paramLabel = "NAME", description = "VM to connect to.")
  private ResourceId name = VmCommands.NONE;

  VmConsoleCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    ClusterVm vm = settled(session);
    NodeName node =
        vm.node()
            .orElseThrow(() ->
                new CommandFailure(
                    ApiError.Kind.REFUSED,
                    VolumeError.VM_NOT_RUNNING,
                    name + " is not running",
                    Fix.hactl("explain", name)));
    while (true) {
      context.err().println("Connecting to " + name + " on " + node + ". Press Ctrl+] to leave.");
      int code = new LocalTools(context).interactive(command(vm, node, session.here()));
      // A migration ends the connection.
      NodeName next = settled(session).node().orElse(node);
      if (next.equals(node)) {
        return code == 0 ? ExitCode.OK : ExitCode.FAILED;
      }
      node = next;
    }
  }

  private ClusterVm settled(Session session) {
    ClusterVm vm = ClusterVm.named(session, name);
    if (vm.isChanging()) {
      context.err().println("Waiting until " + name + " has started, stopped or migrated.");
    }
    while (vm.isChanging()) {
      LockSupport.parkNanos(POLL.toNanos());
      vm = ClusterVm.named(session, name);
    }
    return vm;
  }

  private static List<String> command(ClusterVm vm, NodeName node, NodeName here) {
    String uri = vm.parameter("connection").orElse("qemu:///system");
    List<String> local =
        vm.isXen()
            ? List.of("xl", "console", vm.domainName())
            : List.of("virsh", "--quiet", "--connect=" + uri, "console", "--", vm.domainName());
    if (node.equals(here)) {
      return local;
    }
    String host = VmParameters.host(vm.parameter(VmParameters.HOSTS), node).orElse(node.value());
    return List.of("ssh", "-t", "root@" + host, Fix.run(local.toArray()).text());
  }
}
