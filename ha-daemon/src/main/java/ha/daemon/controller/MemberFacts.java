package ha.daemon.controller;

import java.util.List;

/** What a plan is made from of one member, as it was at one moment. */
record MemberFacts(boolean leaving, NodeHistory history, List<InFlight> inFlight) {
  MemberFacts {
    history = history.copy();
    inFlight = List.copyOf(inFlight);
  }

  static MemberFacts of(NodeReport report) {
    return new MemberFacts(report.leaving(), new NodeHistory(report.history()), report.inFlight());
  }
}
