package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.Phrases;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.NewDefault;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem.Severity;
import java.util.List;

/** The daemons were upgraded, but nobody has confirmed the preview of {@code hactl upgrade}. */
public record DefaultsNotConfirmed(List<String> keys) implements ProblemKind {
  public DefaultsNotConfirmed {
    keys = List.copyOf(keys);
  }

  static List<StatusProblem> find(ApiView view, Definitions definitions) {
    ClusterRecord record = view.record();
    List<String> keys =
        record
            .revision()
            .filter(active -> active.newDefaults().isEmpty() && view.format() >= NewDefault.FORMAT)
            .stream()
            .flatMap(active ->
                NewDefault.pending(active, definitions, record.vms(), record.volumes()).stream())
            .map(NewDefault::key)
            .toList();
    return keys.isEmpty()
        ? List.of()
        : List.of(StatusProblem.of(Severity.WARNING, new DefaultsNotConfirmed(keys)));
  }

  @Override
  public Message message() {
    return Message.of(
            "this cluster was upgraded, and lacks protections that a new one has: "
                + Phrases.list(keys))
        .next("they stay off until you confirm them")
        .fixes(Fix.hactl("upgrade"));
  }
}
