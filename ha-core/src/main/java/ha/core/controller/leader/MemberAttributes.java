package ha.core.controller.leader;

import ha.core.controller.event.Step;
import ha.core.controller.state.FenceCheckResult;
import ha.core.controller.state.HostProblem;
import ha.core.controller.state.WatchdogReport;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.MigrationProgress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Records the attributes that members report, if they differ from the latest value in the log. */
record MemberAttributes(SortedMap<NodeName, MemberState> members, PendingEntries entries) {

  void record(
      ClusterRecord record,
      NodeName from,
      NodeName node,
      String name,
      Optional<String> value,
      Step step) {
    if (name.equals(WatchdogReport.ATTRIBUTE)) {
      return;
    }
    if (HostProblem.isAttribute(name)) {
      Optional.ofNullable(members.get(node)).ifPresent(member -> member.hostProblem(name, value));
      return;
    }
    SortedMap<String, String> present =
        record.attributes().getOrDefault(node, Collections.emptySortedMap());
    if (entries.latestValue(node, name, Optional.ofNullable(present.get(name))).equals(value)) {
      return;
    }
    String author = from.equals(node) ? LedgerEntry.AttributeChanged.OWN_AGENT : "agent";
    LedgerEntry changed = new LedgerEntry.AttributeChanged(step.wall(), node, name, value, author);
    if (FenceCheckResult.isAttribute(name) || MigrationProgress.isAttribute(name)) {
      entries.note(List.of(changed), step);
    } else {
      entries.append(changed, step);
    }
  }

  /**
   * Writes an entry that changes nothing if a witness reports a disk problem. A witness that cannot
   * store it drops out now, while both servers can suspend it, instead of during a failover.
   */
  void testWitnessDisk(NodeName witness, String name, Step step) {
    if (name.equals(HostProblem.Kind.STATE_DISK.attribute())) {
      entries.append(
          new LedgerEntry.AttributeChanged(step.wall(), witness, name, Optional.empty(), "agent"),
          step);
    }
  }

  void watchdog(ClusterRecord record, NodeName node, Optional<String> value, Step step) {
    MemberState member = members.get(node);
    Optional<Duration> within = value.flatMap(WatchdogReport::read);
    Optional<String> committed = record.node(node).resetWithin().map(WatchdogReport::write);
    Optional<String> latest = entries.latestValue(node, WatchdogReport.ATTRIBUTE, committed);
    if (member != null && !latest.flatMap(WatchdogReport::read).equals(within)) {
      entries.append(
          new LedgerEntry.NodeWatched(step.wall(), node, member.incarnation(), within), step);
    }
  }
}
