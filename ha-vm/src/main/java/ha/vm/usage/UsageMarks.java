package ha.vm.usage;

import ha.api.UsageMessages.UsageMark;
import ha.api.UsageMessages.UsageMarkKind;
import ha.api.UsageMessages.UsagePeriod;
import ha.model.ResourceId;
import ha.model.backup.BackupSubject;
import ha.model.event.ResourceEvents;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.HistoryEvent;
import ha.model.plan.Decision;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the events of a week, because the cluster state has only the latest ones. */
record UsageMarks(Path file) {
  private static final int MAX_MARKS = 5000;

  /** A damaged file counts as empty. */
  List<UsageMark> read() {
    try {
      return OptionalFiles.bytes(file)
          .map(json -> Json.readList(json, UsageMark.class))
          .orElse(List.of());
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  void update(ClusterRecord record, List<ResourceId> vms, Instant now) throws IOException {
    List<UsageMark> old = read();
    List<UsageMark> next =
        Stream.of(old, migrations(record.history()), failovers(record), backups(record))
            .flatMap(List::stream)
            .filter(mark ->
                vms.contains(mark.vm()) && mark.at().plus(UsagePeriod.WEEK.length()).isAfter(now))
            .distinct()
            .sorted(Comparator.comparing(UsageMark::at).reversed())
            .limit(MAX_MARKS)
            .toList();
    if (!next.equals(old)) {
      PrivateFiles.replace(file, Json.bytes(next));
    }
  }

  /** Without an outage, a VM can reach the planned target only by migrating. */
  static List<UsageMark> migrations(List<HistoryEvent> history) {
    Map<ResourceId, String> targets = new HashMap<>();
    List<UsageMark> marks = new ArrayList<>();
    for (HistoryEvent event : history) {
      event
          .resource()
          .ifPresent(vm -> {
            if (event.is(ResourceEvents.ActionPlanned.class)
                && event.field("action").equalsIgnoreCase(Decision.Kind.MIGRATE.name())) {
              targets.put(vm, event.field("to"));
            } else if (event.is(ResourceEvents.OutageEnded.class)
                || event.is(ResourceEvents.ServiceStopped.class)) {
              targets.remove(vm);
            } else if (event.is(ResourceEvents.ServiceStarted.class)
                && targets.remove(vm, event.field("node"))) {
              marks.add(new UsageMark(event.at(), UsageMarkKind.MIGRATION, vm, event.node()));
            }
          });
    }
    return marks;
  }

  private static List<UsageMark> failovers(ClusterRecord record) {
    return record.outages().since(Instant.EPOCH).stream()
        .filter(outage ->
            !outage.cause().isPlanned()
                && outage.resumedOn().filter(to -> !to.equals(outage.node())).isPresent())
        .map(outage ->
            new UsageMark(
                outage.began(), UsageMarkKind.FAILOVER, outage.service(), outage.resumedOn()))
        .toList();
  }

  private static List<UsageMark> backups(ClusterRecord record) {
    return record.backups().stream()
        .filter(status -> status.subject().kind() == BackupSubject.SubjectKind.VM)
        .flatMap(status ->
            status.last().stream()
                .map(backup ->
                    new UsageMark(
                        backup.at(),
                        UsageMarkKind.BACKUP,
                        new ResourceId(status.subject().name()),
                        Optional.empty())))
        .toList();
  }
}
