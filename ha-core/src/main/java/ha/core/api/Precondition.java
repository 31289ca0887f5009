package ha.core.api;

import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import java.util.Optional;

/** The state that a request was validated against. If it changes, validation is repeated. */
public record Precondition(Term term, Optional<NodeName> leader, ClusterRecord record) {
  public static Precondition of(ApiView s) {
    return new Precondition(s.term(), s.leader(), s.record());
  }

  /** Whether a request that was validated against {@code former} is still valid. */
  boolean isSameAs(Precondition former) {
    return term.equals(former.term)
        && leader.equals(former.leader)
        && record
            .revision()
            .map(Revision::number)
            .equals(former.record.revision().map(Revision::number))
        && record.nodes().equals(former.record.nodes())
        && record.console().equals(former.record.console())
        && record.jobs().equals(former.record.jobs())
        && record.volumes().equals(former.record.volumes())
        && record.overrides().equals(former.record.overrides())
        && record.attributes().equals(former.record.attributes());
  }
}
