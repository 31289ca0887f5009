package ha.cli.command.config;

import ha.model.ResourceId;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of the commands that replace the whole configuration. */
final class LossOptions {
  @Option(
      names = "--remove-vm",
      split = ",",
      paramLabel = "NAME",
      description =
          "Allow the configuration to omit this VM. The VM is shut down, and its data remains.")
  List<ResourceId> vms = new ArrayList<>();

  @Option(
      names = "--allow-loss",
      split = ",",
      paramLabel = "LOSS",
      description =
          "Allow a change that loses data or ends a protection, such as keep-daily=7 or"
              + " disk:web/data. The refusal names each loss.")
  List<String> names = new ArrayList<>();
}
