package ha.cli.command.support;

import ha.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --without} option, for changes that normally need all nodes. */
public final class WithoutOption {
  @Option(
      names = "--without",
      paramLabel = "NODE",
      description = "Skip this offline node. Can be repeated.")
  private final List<NodeName> nodes = new ArrayList<>();

  public List<NodeName> nodes() {
    return nodes;
  }
}
