package ha.daemon.runtime.loop;

import ha.core.call.Lane;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.fencing.watchdog.RealTimePriority;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/** Runs work that would delay the core's heartbeats, with one thread per lane. */
public final class WorkerThreads implements AutoCloseable {
  private final Consumer<CoreEvent> loop;
  private final Map<Lane, WorkThread> threads = new EnumMap<>(Lane.class);

  /**
   * @param fatal called on an unexpected exception
   */
  public WorkerThreads(Consumer<CoreEvent> loop, Consumer<Throwable> fatal) {
    this.loop = loop;
    for (Lane lane : Lane.values()) {
      String name = "work-" + lane.name().toLowerCase(Locale.ROOT);
      ThreadFactory factory =
          switch (lane) {
            case PLAN -> RealTimePriority.threads(name);
            case URGENT, SHORT -> RealTimePriority.preferredThreads(name);
            case DEFINITIONS, LONG -> Thread.ofPlatform().daemon().name(name).factory();
          };
      threads.put(lane, new WorkThread(factory, fatal));
    }
  }

  public void submit(CoreEffect.RunOnWorker effect) {
    Objects.requireNonNull(threads.get(effect.lane()))
        .execute(() -> loop.accept(effect.work().get()));
  }

  @Override
  public void close() {
    threads.values().forEach(WorkThread::stop);
  }
}
