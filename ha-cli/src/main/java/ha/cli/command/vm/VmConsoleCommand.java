package ha.cli.command.vm;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.VmErrors;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
    Optional<ApiError> inDemo = VmErrors.noConsole(session.definitions());
    if (inDemo.isPresent()) {
      throw new CommandFailure(inDemo.get());
    }
    awaitSettled(session, false);
    ClusterVm vm = ClusterVm.named(session, name);
    NodeName node = vm.node().orElseThrow(() -> new CommandFailure(VmErrors.notRunning(name)));
    while (true) {
      context.err().println("Connecting to " + name + " on " + node + ". Press Ctrl+] to leave.");
      List<String> command = vm.config().consoleCommand(session.here(), node, List.of());
      int code = new LocalTools(context).interactive(command);
      // A migration ends the connection.
      boolean interrupted = awaitSettled(session, true);
      vm = ClusterVm.named(session, name);
      if (vm.node().isEmpty() || (!interrupted && vm.node().get().equals(node))) {
        return code == 0 ? ExitCode.OK : ExitCode.FAILED;
      }
      node = vm.node().get();
    }
  }

  /** Waits until the VM has started, stopped or migrated, and returns whether it had to wait. */
  private boolean awaitSettled(Session session, boolean wasRunning) {
    if (!isChanging(session, wasRunning)) {
      return false;
    }
    context
        .err()
        .println(
            "Waiting until " + name + " has started, stopped or migrated. Press Ctrl+C to leave.");
    do {
      LockSupport.parkNanos(POLL.toNanos());
    } while (isChanging(session, wasRunning));
    return true;
  }

  /** No operation of the VM runs between the stop and the start of a restart. */
  private boolean isChanging(Session session, boolean wasRunning) {
    ClusterStatus status = session.status();
    ClusterVm vm = ClusterVm.named(session, status, name);
    return vm.isChanging()
        || (wasRunning && !vm.state().runs() && status.leader().isPresent() && !status.settled());
  }
}
