package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.vm.HostReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Several nodes have the same libvirt host UUID, usually a placeholder in their firmware. */
public record DuplicateHostUuid(List<NodeName> nodes, String uuid) implements ProblemKind {
  static List<StatusProblem> in(ApiView view) {
    Map<String, List<NodeName>> hosts = new TreeMap<>();
    view.record()
        .attributes()
        .forEach((node, attributes) -> {
          String uuid = attributes.get(HostReport.UUID);
          if (uuid != null && view.reports().containsKey(node)) {
            hosts.computeIfAbsent(uuid, _ -> new ArrayList<>()).add(node);
          }
        });
    return hosts.entrySet().stream()
        .filter(same -> same.getValue().size() > 1)
        .map(same ->
            StatusProblem.of(
                Problem.Severity.WARNING,
                same.getValue().getLast(),
                new DuplicateHostUuid(same.getValue(), same.getKey())))
        .toList();
  }

  @Override
  public Message message() {
    return Message.of(Phrases.all(nodes) + ": " + HostReport.SAME_UUID)
        .fixes(Fix.advice(HostReport.UUID_FIX));
  }
}
