package ha.cli.command.vm;

import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code hactl vm balance}. It asks nothing, because it interrupts no VM. */
@Command(
    name = "balance",
    description = {
      "Even out the load of the servers with few live migrations.",
      "Uses the memory of the VMs, and their CPU load of the last hour. The migrations obey all"
          + " rules and preferences, and interrupt no VM."
    },
    footer = {"%nExample:", "  hactl vm balance --dry-run"})
final class BalanceVmsCommand implements Callable<Integer> {
  private final Context context;
  @Mixin private final JobOptions options = new JobOptions();

  BalanceVmsCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return new JobStarter(context, options).run(new VolumeRequest.BalanceVms(Optional.empty()));
  }
}
