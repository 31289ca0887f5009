package ha.cli.command.control;

import ha.api.ClusterStatus;
import ha.api.NodeStatus;
import ha.api.ResourceStatus;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ledger.ShutdownRequest;
import ha.model.snapshot.Standing;
import java.util.List;

/** Describes the consequences of a cluster shutdown. */
record ShutdownPreview(ClusterStatus status, ShutdownRequest request) {
  void onto(Page page) {
    page.add(
        request.powerOff()
            ? "This stops all resources and powers off the nodes. It cannot be canceled."
            : "This stops all resources and the daemons. It cannot be canceled.");
    page.add("VMs get at most " + Durations.text(request.guestTimeout()) + " to shut down.");
    warningsOnto(page);
  }

  void warningsOnto(Page page) {
    if (status.leader().isEmpty()) {
      page.add(Line.WARNING, "This node has no quorum, so the other nodes are not shut down.");
      return;
    }
    List<NodeName> absent =
        status.nodes().stream()
            .filter(
                node -> node.standing() != Standing.MEMBER && node.standing() != Standing.LEAVING)
            .map(NodeStatus::name)
            .filter(node -> !status.witnesses().contains(node))
            .toList();
    if (!absent.isEmpty()) {
      page.add(Line.WARNING, "Offline nodes are not shut down: " + Phrases.list(absent) + ".");
    }
    if (status.maintenance()
        || status.nodes().stream().anyMatch(NodeStatus::maintenance)
        || !status.allResources().stream().allMatch(ResourceStatus::managed)) {
      page.add(
          Line.WARNING,
          "The cluster does not stop resources that are in maintenance mode, or the resources that"
              + " they depend on.");
    }
  }
}
