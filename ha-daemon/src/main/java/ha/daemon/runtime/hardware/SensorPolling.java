package ha.daemon.runtime.hardware;

import ha.agents.hardware.HostSensors;
import ha.api.NodeHardware.Source;
import ha.core.api.status.BmcAssignment;
import ha.core.api.status.SensorReport;
import ha.core.controller.event.CoreEvent;
import ha.daemon.runtime.hardware.SensorPoll.Sample;
import ha.fencing.BmcSensors;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.host.schedule.PeriodicTask;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.hardware.HardwareSettings;
import ha.model.ledger.ClusterRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Polls this host and the BMCs that are assigned to it. No method blocks. */
final class SensorPolling implements AutoCloseable {
  private static final int INTERVALS_PER_SMART_READ = 10;

  /** Repeated failed logins can lock the BMC account that fencing needs. */
  private static final Duration AFTER_REFUSAL = Duration.ofMinutes(30);

  private static final Duration AFTER_ABORT = Duration.ofSeconds(2);

  private final NodeName self;
  private final Consumer<CoreEvent> loop;
  private final HostSensors host;
  private final PeriodicTask ticker;

  private final ExecutorService kernelThread = thread("kernel-sensors");
  private final ExecutorService smartThread = thread("smart");

  private Map<String, Polled> polls = new TreeMap<>();

  private record Polled(Source source, SensorPoll poll, Callable<Sample> read) {}

  /** {@code ticker} calls {@link #tick}. */
  SensorPolling(NodeName self, Path root, Consumer<CoreEvent> loop, PeriodicTask ticker) {
    this.ticker = ticker;
    this.self = self;
    this.loop = loop;
    this.host = new HostSensors(root);
  }

  /** A platform thread, because a failing disk can block a read in the kernel. */
  private static ExecutorService thread(String name) {
    return Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name(name).factory());
  }

  /** Call this after a change of the configuration, the fence devices or the membership. */
  synchronized void assign(
      Definitions definitions,
      ClusterRecord record,
      Map<DeviceId, ? extends FenceDevice> devices,
      MonoTime now) {
    HardwareSettings settings = HardwareSettings.of(definitions);
    Duration interval = settings.interval();
    Map<String, Polled> next = new TreeMap<>();
    if (settings.monitoring() && !definitions.witnesses().contains(self)) {
      add(next, self, Source.KERNEL, now, () -> Sample.of(readKernel(), interval));
      add(
          next,
          self,
          Source.SMART,
          now,
          () ->
              Sample.of(
                  SensorReport.of(host.readDisks()),
                  interval.multipliedBy(INTERVALS_PER_SMART_READ)));
      for (NodeName node : record.members().keySet()) {
        BmcAssignment.of(node, definitions, record)
            .filter(bmc -> bmc.reader().equals(self) && !definitions.witnesses().contains(node))
            .ifPresent(bmc ->
                add(next, node, Source.BMC, now, () -> read(bmc.device(), devices, interval)));
      }
    }
    polls.values().forEach(unused -> unused.poll().stop());
    polls = next;
  }

  private void add(
      Map<String, Polled> next, NodeName node, Source source, MonoTime now, Callable<Sample> read) {
    String attribute = SensorReport.attribute(node, source);
    Polled known = polls.remove(attribute);
    Executor executor =
        switch (source) {
          case BMC -> Thread::startVirtualThread;
          case KERNEL -> kernelThread;
          case SMART -> smartThread;
        };
    Executor thenTick =
        work ->
            executor.execute(() -> {
              work.run();
              ticker.runSoon();
            });
    SensorPoll poll =
        known != null
            ? known.poll()
            : new SensorPoll(
                thenTick, value -> loop.accept(new CoreEvent.AttributeSet(attribute, value)), now);
    poll.readSoon(now);
    next.put(attribute, new Polled(source, poll, read));
  }

  private SensorReport readKernel() {
    return SensorReport.of(host.readKernel()).withParts(host.installedDisks(), List.of());
  }

  private Sample read(
      DeviceId id, Map<DeviceId, ? extends FenceDevice> devices, Duration interval) {
    if (!(devices.get(id) instanceof BmcSensors bmc)) {
      return Sample.of(SensorReport.failed(self + " cannot use the fence device " + id), interval);
    }
    return sample(bmc.readSensors(Deadline.after(SensorPoll.READ_TIMEOUT)), interval);
  }

  static Sample sample(BmcSensors.Result result, Duration interval) {
    return switch (result) {
      case BmcSensors.Readings all when all.readings().isEmpty() ->
          Sample.of(
              SensorReport.failed("the BMC lists no power supply, fan or temperature"), interval);
      case BmcSensors.Readings all -> {
        SensorReport report = SensorReport.of(all.readings());
        yield Sample.of(report.withParts(List.of(), all.groups()), interval);
      }
      case BmcSensors.PoweredOff _ ->
          Sample.of(
              SensorReport.failed("the BMC reports that the server is powered off"), interval);
      case BmcSensors.Failed failed when failed.cause() == Cause.CANCELLED ->
          new Sample(Optional.empty(), AFTER_ABORT);
      case BmcSensors.Failed failed ->
          Sample.of(
              SensorReport.failed(failed.detail()),
              failed.cause().lasting() ? Durations.max(AFTER_REFUSAL, interval) : interval);
    };
  }

  synchronized boolean isIdle() {
    return polls.isEmpty();
  }

  synchronized void tick(boolean mayReadBmcs, MonoTime now) {
    for (Polled polled : polls.values()) {
      polled.poll().tick(polled.read(), mayReadBmcs || polled.source() != Source.BMC, now);
      if (now.before(polled.poll().due())) {
        ticker.runAfter(polled.poll().due().since(now));
      }
    }
  }

  @Override
  public synchronized void close() {
    polls.values().forEach(polled -> polled.poll().stop());
    polls.clear();
    kernelThread.shutdownNow();
    smartThread.shutdownNow();
  }
}
