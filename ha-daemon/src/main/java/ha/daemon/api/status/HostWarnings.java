package ha.daemon.api.status;
import ha.daemon.api.view.ApiView;

import ha.api.StatusProblem;
import ha.daemon.controller.state.HostProblem;
import ha.model.NodeName;
import ha.model.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the {@link HostProblem}s that nodes report into warnings of the status. */
final class HostWarnings {
  private HostWarnings() {}

  static List<StatusProblem> problems(ApiView situation) {
    List<StatusProblem> found = new ArrayList<>();
    for (var report : situation.reports().entrySet()) {
      for (var attribute : report.getValue().attributes().entrySet()) {
        if (HostProblem.isAttribute(attribute.getKey())) {
          HostProblem.read(attribute.getValue())
              .ifPresent(problem -> found.add(warning(report.getKey(), problem)));
        }
      }
    }
    return found;
  }

  private static StatusProblem warning(NodeName node, HostProblem problem) {
    return new StatusProblem(
        Problem.Severity.WARNING,
        Optional.empty(),
        Optional.of(node),
        "on " + node + " " + problem.text(),
        Optional.empty(),
        problem.next(),
        Optional.empty(),
        problem.remedy());
  }
}
