package ha.cli.command.support;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.Endpoints;
import ha.api.ProgressPage;
import ha.api.ProgressPage.ProgressEvent;
import ha.api.Queries;
import ha.api.Reply;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Durations;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Follows what the cluster does until it has settled. */
record Progress(Context context, Session session) {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

  /**
   * Waits, and shows each event as it becomes known.
   *
   * @param cursor from where on
   * @param limit how long at most
   * @return whether the cluster has settled
   * @throws CommandFailure if the daemon refuses to tell
   */
  boolean awaitSettled(String cursor, Duration limit) {
    long end = System.nanoTime() + limit.toNanos();
    String since = cursor;
    Duration longest = Duration.ZERO; // There may be nothing to wait for, and no news ever.
    while (true) {
      Duration left = Duration.ofNanos(end - System.nanoTime());
      if (left.isNegative() || Thread.currentThread().isInterrupted()) {
        return false;
      }
      Duration patience = Durations.min(left, longest);
      longest = PATIENCE;
      Queries.OfProgress query = new Queries.OfProgress(Optional.of(since), Optional.of(patience));
      switch (session.attempt(Endpoints.PROGRESS, query, patience)) {
        case Reply.Done<ProgressPage>(ProgressPage page) -> {
          page.events().forEach(this::show);
          if (page.settled()) {
            return true;
          }
          since = page.cursor();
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

  /** One line an event; nothing where nobody looks on. */
  private void show(ProgressEvent event) {
    if (context.json() || !context.surroundings().outputIsTerminal()) {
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
