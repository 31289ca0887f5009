package ha.cli.command.config;

import ha.model.ResourceId;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option of the commands that replace the whole configuration. */
final class RemovalOptions {
  @Option(
      names = "--remove-vm",
      split = ",",
      paramLabel = "NAME",
      description =
          "Allow the configuration to omit this VM from the section vms. The VM is shut down, and"
              + " its data remains.")
  List<ResourceId> vms = new ArrayList<>();
}
