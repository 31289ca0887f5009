package ha.daemon.runtime;

import ha.api.ExitReasonFile;
import ha.model.NodeName;
import ha.model.yaml.MachineName;
import ha.model.yaml.NodeConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's name that another machine of the cluster has already. */
final class TakenName {
  private static final Logger LOG = LoggerFactory.getLogger(TakenName.class);

  private TakenName() {}

  /** Tells the log, and whoever asks for the status here, why this daemon ends. */
  static void tell(NodeConfig config) {
    String why = sentence(config.node());
    LOG.error("{}; this daemon ends", why);
    ExitReasonFile.tell(config.socket(), why);
  }

  /** What is wrong, and the likely cause: a file that was copied from that machine. */
  private static String sentence(NodeName node) {
    String taken =
        "had.yaml says node: " + node + ", and the cluster has a living " + node + " already";
    return MachineName.read()
        .filter(machine -> !machine.isOf(node.value()))
        .map(machine ->
            taken + "; this machine is called " + machine.value() + ": " + machine.ifCopied())
        .orElse(taken + "; every node needs a name of its own");
  }
}
