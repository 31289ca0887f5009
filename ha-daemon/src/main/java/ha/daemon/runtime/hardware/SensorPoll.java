package ha.daemon.runtime.hardware;

import ha.core.api.status.SensorReport;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the read of one source. Not thread-safe. No method blocks. */
final class SensorPoll {
  static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger("had");

  /**
   * The outcome of one read.
   *
   * @param report a written {@link SensorReport}; absent if the read was aborted
   * @param pause the time until the next read
   */
  record Sample(Optional<String> report, Duration pause) {
    static Sample of(SensorReport report, Duration pause) {
      return new Sample(Optional.of(report.write()), pause);
    }
  }

  private final Executor executor;
  private final Consumer<Optional<String>> publisher;
  private Optional<Future<Sample>> running = Optional.empty();
  private Optional<String> published = Optional.empty();
  private MonoTime due;
  private MonoTime staleAt;

  SensorPoll(Executor executor, Consumer<Optional<String>> publisher, MonoTime now) {
    this.executor = executor;
    this.publisher = publisher;
    this.due = now;
    this.staleAt = now.plus(READ_TIMEOUT.multipliedBy(2));
  }

  /** If {@code allowed} is false, no read starts, and a running read is interrupted. */
  void tick(Callable<Sample> read, boolean allowed, MonoTime now) {
    if (running.isPresent() && running.get().isDone()) {
      finish(running.get(), now);
    }
    if (!allowed) {
      abort();
    } else if (running.isEmpty() && !now.before(due)) {
      FutureTask<Sample> task = new FutureTask<>(read);
      running = Optional.of(task);
      executor.execute(task);
    }
    if (!now.before(staleAt)) {
      staleAt = now.plus(READ_TIMEOUT);
      publish(Optional.of(SensorReport.failed("no read has finished recently").write()));
    }
  }

  private void finish(Future<Sample> read, MonoTime now) {
    running = Optional.empty();
    Sample sample =
        read.state() == Future.State.SUCCESS ? read.resultNow() : bug(read.exceptionNow());
    due = now.plus(sample.pause());
    if (sample.report().isPresent()) {
      staleAt = due.plus(READ_TIMEOUT.multipliedBy(2));
      publish(sample.report());
    }
  }

  private static Sample bug(Throwable cause) {
    LOG.error("Bug: cannot read the hardware sensors", cause);
    return Sample.of(SensorReport.failed("internal error; see the daemon's log"), READ_TIMEOUT);
  }

  MonoTime due() {
    return due;
  }

  /** Ends the pause, because the configuration has changed. */
  void readSoon(MonoTime now) {
    due = now;
  }

  /** Stops reading, and withdraws the report. */
  void stop() {
    abort();
    publish(Optional.empty());
  }

  private void abort() {
    running.ifPresent(read -> read.cancel(true));
    running = Optional.empty();
  }

  private void publish(Optional<String> report) {
    if (!report.equals(published)) {
      published = report;
      publisher.accept(report);
    }
  }
}
