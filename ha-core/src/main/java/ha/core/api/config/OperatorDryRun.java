package ha.core.api.config;

import ha.api.ApplyAnswer;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.core.api.view.ApiView;
import ha.core.call.CallResult;
import ha.core.controller.plan.Decider;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.SourcePosition;
import ha.model.yaml.syntax.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Restricts a dry run by a caller who is not an admin. Validation runs agents as root, and agents
 * run programs and read files that their parameters name. So a node validates a resource only if
 * the active configuration calls it there with the same agent, parameters and environment.
 */
public final class OperatorDryRun {
  private static final int MAX_NAMES = 10;

  private OperatorDryRun() {}

  /** The same dry run, with a warning in place of each validation that is not allowed. */
  public static CallResult restricted(
      CallResult.NeedsNodeQuery dryRun, ApiView s, Decider decider) {
    Map<NodeName, NodeNeeds> active =
        s.definitions()
            .map(now -> ResourcePrerequisites.of(now, s, decider))
            .orElseGet(TreeMap::new);
    SortedMap<NodeName, NodeNeeds> allowed = new TreeMap<>();
    Set<ResourceId> skipped = new TreeSet<>();
    dryRun
        .needs()
        .forEach((node, wanted) -> {
          NodeNeeds current = active.getOrDefault(node, new NodeNeeds(List.of()));
          Set<Need> approved = new HashSet<>(current.needs());
          List<Need> kept = new ArrayList<>();
          for (Need need : wanted.needs()) {
            if (approved.contains(need)) {
              kept.add(need);
            } else {
              skipped.add(need.resource());
            }
          }
          if (!kept.isEmpty()) {
            allowed.put(node, new NodeNeeds(kept));
          }
        });
    List<Finding> warnings = skipped.isEmpty() ? List.of() : List.of(warning(skipped));
    return CallResult.NeedsNodeQuery.of(
        allowed,
        lacks -> {
          ApplyAnswer answer = (ApplyAnswer) dryRun.answer().apply(lacks);
          return answer.with(warnings, answer.plan());
        });
  }

  private static Finding warning(Set<ResourceId> skipped) {
    return new Finding(
        ApplyWarning.VALIDATION_SKIPPED,
        Finding.Severity.WARNING,
        SourcePosition.NONE,
        "new or changed resources were not validated on the nodes, because that requires the admin"
            + " role: "
            + Phrases.few(List.copyOf(skipped), MAX_NAMES, ", "),
        "",
        "ask an admin to repeat the dry run");
  }
}
