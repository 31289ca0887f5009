package ha.core.controller.state;

import java.util.List;

/** A snapshot of one member's state for planning. */
public record MemberFacts(boolean leaving, NodeHistory history, List<InFlight> inFlight) {
  public MemberFacts {
    history = history.copy();
    inFlight = List.copyOf(inFlight);
  }

  public static MemberFacts of(NodeReport report) {
    return new MemberFacts(report.leaving(), new NodeHistory(report.history()), report.inFlight());
  }
}
