package ha.cli.status;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Failure;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Score;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Operations that failed and are still counted. */
record FailuresView(ClusterStatus status, Supplier<ZoneId> zone) {
  void onto(Page page) {
    List<Failure> failures =
        status.allResources().stream().map(ResourceStatus::failures).flatMap(List::stream).toList();
    if (failures.isEmpty()) {
      return;
    }
    page.heading("Failed operations");
    Table table = new Table(Table.KEEP, Table.KEEP, 2, 1, Table.KEEP);
    failures.stream()
        .collect(Collectors.groupingBy(Alike::of, LinkedHashMap::new, Collectors.toList()))
        .forEach((what, alike) -> {
          Failure newest = alike.stream().max(Comparator.comparing(Failure::last)).orElseThrow();
          String nodes = Phrases.list(alike.stream().map(Failure::node).distinct().toList());
          table.row(
              Line.of(what.resource() + " " + what.operation() + " on " + nodes),
              count(newest),
              Line.of(Tone.FAINT, Times.ago(newest.last(), status.at())),
              Line.of(Tone.FAINT, next(newest)),
              reason(newest));
        });
    table.onto(page, 2);
  }

  /** Groups identical failures on different nodes. */
  private record Alike(
      ResourceId resource, String operation, Score count, String reason, boolean expires) {
    static Alike of(Failure f) {
      return new Alike(f.resource(), f.operation(), f.count(), f.reason(), f.expires().isPresent());
    }
  }

  private static Line reason(Failure failure) {
    return Line.of(failure.reason()).plus(Tone.FAINT, " (OCF code " + failure.exitCode() + ")");
  }

  private Line count(Failure failure) {
    if (failure.count().isInfinite()) {
      return Line.of(Tone.BAD, retryAt(failure).isPresent() ? "banned" : "fatal");
    }
    if (failure.limit().isInfinite()) {
      return Line.of(failure.count() + "x");
    }
    boolean reached = failure.count().compareTo(failure.limit()) >= 0;
    return Line.of(reached ? Tone.BAD : Tone.WARNING, failure.count() + " of " + failure.limit());
  }

  /** The retry time from the resource's problem. Only a resource that runs nowhere is retried. */
  private Optional<Instant> retryAt(Failure failure) {
    return status.problems().stream()
        .filter(p -> p.node().isEmpty() || p.node().equals(Optional.of(failure.node())))
        .filter(
            p -> p.resource().filter(r -> r.base().equals(failure.resource().base())).isPresent())
        .flatMap(p -> p.nextAt().stream())
        .findFirst();
  }

  private String next(Failure failure) {
    Optional<Instant> retryAt = retryAt(failure);
    if (retryAt.isPresent()) {
      return "retry " + Times.ahead(retryAt.get(), status.at(), zone.get());
    }
    return failure
        .expires()
        .map(e -> "expires " + Times.ahead(e, status.at(), zone.get()))
        .orElse("until cleanup");
  }
}
