package ha.cli.command.control;

import ha.api.ClusterStatus;
import ha.api.Order;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Failure;
import ha.api.StatusProblem;
import ha.cli.Context;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.UntilOption;
import ha.cli.command.support.Verdict;
import ha.cli.status.StatusLookup;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.event.GuestEvents.VmForcedOff;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that start, stop, restart and clean up resources. */
public record ResourceCommands(Context context) {
  /** {@code hactl start}. */
  @Command(name = "start", description = "Start a resource that an administrator has stopped.")
  public final class Start implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(paramLabel = "RESOURCE", description = "Resource to start.")
    private ResourceId resource = new ResourceId("none");

    @Mixin private final UntilOption until = new UntilOption();

    @Option(
        names = "--discard-overlay",
        description =
            "Start a VM from its configured disks, although an external snapshot may have newer"
                + " data.")
    private boolean discardOverlay;

    @Override
    public Integer call() {
      RequestRunner runner = new RequestRunner(context, options);
      if (discardOverlay) {
        runner.confirm(
            List.of("Unless you have merged the overlay, all writes since the snapshot are lost."),
            "Start " + resource + " without its overlay?");
      }
      return runner.run(
          new Order.TargetRoleOrder(
              resource,
              Role.STARTED,
              until.moment(context),
              options.reason(),
              Optional.empty(),
              flag(discardOverlay)),
          Verdict.runs(resource));
    }
  }

  /** {@code hactl stop}. */
  @Command(
      name = "stop",
      description =
          "Stop a resource and the resources that depend on it, until you start it again.")
  public final class Stop implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(paramLabel = "RESOURCE", description = "Resource to stop.")
    private ResourceId resource = new ResourceId("none");

    @Mixin private final UntilOption until = new UntilOption();

    @Option(
        names = "--force",
        description = "Power a VM off without a shutdown, even if it is already shutting down.")
    private boolean force;

    @Override
    public Integer call() {
      return new RequestRunner(context, options)
          .runDisruptive(
              new Order.TargetRoleOrder(
                  resource,
                  Role.STOPPED,
                  until.moment(context),
                  options.reason(),
                  flag(force),
                  Optional.empty()),
              force
                  ? "Power " + resource + " off? The guest loses its unsaved data."
                  : "Stop " + resource + "?",
              withForcedStop(resource, Verdict.stopped(resource)));
    }
  }

  /** {@code hactl restart}. */
  @Command(
      name = "restart",
      description = "Restart a resource and the resources that depend on it.")
  public final class Restart implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(paramLabel = "RESOURCE", description = "Resource to restart.")
    private ResourceId resource = new ResourceId("none");

    @Override
    public Integer call() {
      return new RequestRunner(context, options)
          .runDisruptive(
              new Order.RestartOrder(resource, options.reason()),
              "Restart " + resource + "?",
              withForcedStop(resource, Verdict.restarted(resource)));
    }
  }

  /** {@code hactl cleanup}. */
  @Command(
      name = "cleanup",
      description = "Clear recorded failures, so that the cluster retries the failed resources.")
  public final class Cleanup implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(
        paramLabel = "RESOURCE",
        arity = "0..1",
        description = "Resource whose failures to clear (default: all).")
    private @Nullable ResourceId resource;

    @Option(
        names = "--node",
        paramLabel = "NODE",
        description = "Clear only the failures on this node.")
    private @Nullable NodeName node;

    @Override
    public Integer call() {
      Optional<ResourceId> of = Optional.ofNullable(resource);
      Optional<NodeName> on = Optional.ofNullable(node);
      return new RequestRunner(context, options)
          .run(new Order.CleanupOrder(of, on, options.reason()), status -> left(status, of, on));
    }

    private static Verdict left(
        ClusterStatus status, Optional<ResourceId> of, Optional<NodeName> on) {
      List<ResourceStatus> looked =
          of.map(id ->
                  StatusLookup.resource(status, id).stream()
                      .flatMap(r -> r.all().stream())
                      .toList())
              .orElseGet(status::allResources);
      // A removed resource is not listed, but its failed stop is a problem.
      if (of.isPresent()
          && looked.isEmpty()
          && status.problems().stream().anyMatch(problem -> problem.resource().equals(of))) {
        return new Verdict(false, of.get() + " is not stopped yet");
      }
      List<Failure> left =
          looked.stream()
              .flatMap(r -> r.failures().stream())
              .filter(f -> on.isEmpty() || on.orElseThrow().equals(f.node()))
              .toList();
      return left.isEmpty()
          ? new Verdict(true, "no failures remain")
          : new Verdict(
              false,
              "failed again: "
                  + left.getFirst().resource()
                  + " "
                  + left.getFirst().operation()
                  + " on "
                  + left.getFirst().node());
    }
  }

  private static Optional<Boolean> flag(boolean given) {
    return given ? Optional.of(true) : Optional.empty();
  }

  /** A stop that needed force has succeeded, but the user must see the warning. */
  private static Verdict.Test withForcedStop(ResourceId resource, Verdict.Test test) {
    return status -> {
      Verdict verdict = test.of(status);
      List<StatusProblem> forced =
          status.problems().stream()
              .filter(p -> p.is(VmForcedOff.class) && p.resource().equals(Optional.of(resource)))
              .toList();
      return verdict.ok() ? new Verdict(true, verdict.text(), forced) : verdict;
    };
  }
}
