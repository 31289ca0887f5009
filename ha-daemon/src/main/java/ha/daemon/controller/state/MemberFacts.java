package ha.daemon.controller.state;

import java.util.List;

/** What a plan is made from of one member, as it was at one moment. */
public record MemberFacts(boolean leaving, NodeHistory history, List<InFlight> inFlight) {
  public MemberFacts {
    history = history.copy();
    inFlight = List.copyOf(inFlight);
  }

  public static MemberFacts of(NodeReport report) {
    return new MemberFacts(report.leaving(), new NodeHistory(report.history()), report.inFlight());
  }
}
