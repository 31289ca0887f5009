package ha.cli.command.server;

import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.model.NodeName;
import ha.model.job.PatchDetail;
import ha.model.job.PatchDetail.PatchMode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl patch}. */
@Command(
    name = "patch",
    description = {
      "Update and reboot the servers one at a time, while the VMs keep running.",
      "Migrates the VMs away from each server, reboots it, and waits until its replicas are in"
          + " sync. At the end, the VMs are back where they were. The job stops at the first"
          + " problem, and continues while this server reboots."
    },
    footer = {"%nExample:", "  hactl patch --update"})
public final class PatchCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final JobOptions options = new JobOptions();

  @Parameters(
      paramLabel = "NODE",
      arity = "0..*",
      description = "Servers to reboot, in this order (default: all, and this one last).")
  private List<NodeName> nodes = new ArrayList<>();

  @Option(
      names = "--update",
      description = "Install the distribution's updates before each reboot.")
  private boolean update;

  @Option(
      names = "--manual",
      description = "Wait until you have worked on each drained server and rebooted it yourself.")
  private boolean manual;

  public PatchCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (update && manual) {
      throw StorageOptions.usage(
          "--update and --manual cannot be used together",
          "with --manual, install the updates yourself");
    }
    PatchMode mode = update ? PatchMode.UPDATE : manual ? PatchMode.MANUAL : PatchMode.REBOOT;
    return new JobStarter(context, options)
        .runConfirmed(new VolumeRequest.PatchServers(nodes, mode), "Continue?", this::consequences);
  }

  private List<String> consequences(JobAnswer preview) {
    List<NodeName> order =
        preview.job().flatMap(job -> job.plan().detail(PatchDetail.class)).orElseThrow().nodes();
    NodeName here = new Session(context).here();
    String verb = update ? "updates and reboots " : manual ? "drains " : "reboots ";
    return List.of(
        "This "
            + verb
            + String.join(", and then ", order.stream().map(NodeName::value).toList())
            + ". The cluster's VMs keep running, but cannot fail over to a server that is down."
            + (order.contains(here)
                ? " When " + here + " goes down, follow the job on another server with: hactl jobs"
                : ""));
  }
}
