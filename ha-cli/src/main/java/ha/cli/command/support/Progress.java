package ha.cli.command.support;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.ProgressPage;
import ha.api.ProgressPage.ProgressEvent;
import ha.api.Queries;
import ha.api.Reply;
import ha.api.ResourceStatus;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.status.MigrationText;
import ha.cli.text.Line;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Durations;
import ha.model.ResourceId;
import ha.model.vm.MigrationProgress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Follows what the cluster does until it has settled. */
record Progress(Context context, Session session) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration BETWEEN_UPDATES = Duration.ofSeconds(3);
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

  /**
   * Waits, and shows each event as it becomes known.
   *
   * @param cursor the starting position
   * @param limit the maximum time to wait
   * @param renewed the time starts again while a live migration runs, which the daemon ends if it
   *     stalls
   * @param result ends the wait before the whole cluster has settled
   * @return false if the limit was reached
   * @throws CommandFailure if the daemon rejects the query
   */
  boolean awaitSettled(
      String cursor, Duration limit, boolean renewed, Optional<ResourceResult> result) {
    Map<ResourceId, MigrationProgress> shown = new HashMap<>();
    long end = System.nanoTime() + limit.toNanos();
    String since = cursor;
    Duration longest = Duration.ZERO; // The cluster may have settled already.
    while (true) {
      Duration left = Duration.ofNanos(end - System.nanoTime());
      if (left.isNegative() || Thread.currentThread().isInterrupted()) {
        return false;
      }
      Duration timeout = Durations.min(left, longest);
      longest = isWatched() || result.isPresent() ? BETWEEN_UPDATES : TIMEOUT;
      Queries.OfProgress query = new Queries.OfProgress(Optional.of(since), Optional.of(timeout));
      switch (session.attempt(Endpoints.PROGRESS, query, timeout)) {
        case Reply.Done<ProgressPage>(ProgressPage page) -> {
          page.events().forEach(this::show);
          if (page.settled() || result.filter(named -> named.isFinal(page)).isPresent()) {
            return true;
          }
          since = page.cursor();
          if (page.events().isEmpty() && !timeout.isZero() && isWatched()) {
            migrations().forEach((vm, progress) -> show(vm, progress, shown));
          }
          if (renewed && left.compareTo(limit.dividedBy(2)) < 0 && !migrations().isEmpty()) {
            end = System.nanoTime() + limit.toNanos();
          }
        }
        case Reply.Failed<ProgressPage>(ApiError error) -> {
          if (error.kind() != Kind.UNREACHABLE && error.kind() != Kind.NO_QUORUM) {
            throw new CommandFailure(error);
          }
          LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
        }
      }
    }
  }

  private boolean isWatched() {
    return !context.json() && context.surroundings().outputIsTerminal();
  }

  private Map<ResourceId, MigrationProgress> migrations() {
    Map<ResourceId, MigrationProgress> running = new LinkedHashMap<>();
    for (ResourceStatus resource :
        session
            .attempt(Endpoints.STATUS)
            .done()
            .map(ClusterStatus::allResources)
            .orElse(List.of())) {
      resource.instances().stream()
          .flatMap(
              instance -> instance.running().flatMap(ResourceStatus.InFlight::progress).stream())
          .forEach(progress -> running.put(resource.id(), progress));
    }
    return running;
  }

  /** Prints the progress of a migration if it differs from the one that was {@code shown}. */
  private void show(
      ResourceId vm, MigrationProgress progress, Map<ResourceId, MigrationProgress> shown) {
    MigrationProgress before = shown.put(vm, progress);
    String hint =
        before == null ? "; to abort, run: hactl cancel " + MigrationProgress.requestKey(vm) : "";
    if (!progress.equals(before)) {
      String text = vm + ": " + MigrationText.of(progress) + hint;
      context.print(context.page().add(Line.of(Tone.FAINT, " ".repeat(12) + "· "), Line.of(text)));
    }
  }

  /** Prints one line. Without a terminal, only failed operations are printed. */
  private void show(ProgressEvent event) {
    boolean failure = event.kind() == ProgressPage.Kind.FAILED && event.resource().isPresent();
    if (context.json() || !(failure || isWatched())) {
      return;
    }
    Line mark =
        switch (event.kind()) {
          case NOTE -> Line.of(Tone.FAINT, "· ");
          case BEGAN -> Line.of(Tone.FAINT, "→ ");
          case DONE -> Line.GOOD;
          case FAILED -> Line.BAD;
        };
    String clock = Times.clock(event.at(), context.zone());
    Line start = Line.of(Tone.FAINT, "  " + clock + "  ").plus(mark);
    Line text = Line.of(event.text());
    if (!event.detail().isEmpty()) {
      text = text.plus(Tone.FAINT, "  " + event.detail());
    }
    context.print(context.page().add(start, text));
  }
}
