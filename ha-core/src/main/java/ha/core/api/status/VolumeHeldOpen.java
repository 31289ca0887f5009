package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.List;
import java.util.Optional;

/** Something other than its VM has opened a volume, which therefore cannot be demoted. */
public record VolumeHeldOpen(ResourceId vm, ResourceId volume, NodeName node, String holders)
    implements ProblemKind {

  /** The node attribute whose value lists the holders. */
  public static String attribute(ResourceId volume) {
    return "#held-open/" + volume;
  }

  static List<StatusProblem> problems(ApiView view, Definitions definitions) {
    return MigrationVolumes.of(definitions).keySet().stream()
        .flatMap(volume ->
            view.reports().keySet().stream().flatMap(node -> on(node, volume, view).stream()))
        .map(held ->
            StatusProblem.of(
                Problem.Severity.WARNING, Optional.of(held.vm()), Optional.of(held.node()), held))
        .toList();
  }

  public static Optional<VolumeHeldOpen> on(NodeName node, ResourceId volume, ApiView view) {
    return Optional.ofNullable(view.record().attributes().get(node))
        .map(all -> all.get(attribute(volume)))
        .flatMap(holders ->
            view.definitions()
                .map(definitions -> MigrationVolumes.of(definitions).get(volume))
                .map(vm -> new VolumeHeldOpen(vm, volume, node, holders)));
  }

  @Override
  public Message message() {
    return Message.of(
            "%s cannot leave %s, because its volume is also in use by %s"
                .formatted(vm, node, holders))
        .fixes(
            Fix.advice(
                "on %s, end each process, and undo each mapping, loop device or mount"
                    .formatted(node)));
  }
}
