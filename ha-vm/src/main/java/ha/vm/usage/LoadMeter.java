package ha.vm.usage;

import ha.api.UsageMessages.MeasuredLoad;
import ha.host.VmCounters;
import ha.host.view.VmSample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Turns counters into rates. Not thread-safe. */
final class LoadMeter<K> {
  /** A load is unknown after this many intervals without a new sample. */
  private static final int MAX_MISSED = 3;

  private final Map<K, MeterState> states = new HashMap<>();

  private record MeterState(VmSample sample, Duration interval, MeasuredLoad load) {}

  /** The loads between the last two samples. A sample may be the same as in the previous call. */
  Map<K, MeasuredLoad> update(Map<K, VmSample> samples, Instant now) {
    states.keySet().retainAll(samples.keySet());
    Map<K, MeasuredLoad> loads = new HashMap<>();
    samples.forEach((key, sample) -> {
      MeterState state =
          states.merge(
              key,
              between(sample, sample),
              (old, _) -> old.sample().equals(sample) ? old : between(old.sample(), sample));
      if (sample.at().plus(state.interval().multipliedBy(MAX_MISSED)).isAfter(now)) {
        loads.put(key, state.load());
      }
    });
    return loads;
  }

  private static MeterState between(VmSample old, VmSample next) {
    Duration interval = Duration.between(old.at(), next.at());
    // The counters restart with the domain, and the clock can be set back.
    Function<Function<VmCounters, Optional<Long>>, Optional<Double>> rate =
        counter ->
            counter
                .apply(old.counters())
                .flatMap(before -> counter.apply(next.counters()).map(after -> after - before))
                .filter(growth -> growth >= 0 && interval.toMillis() > 0)
                .map(growth -> 1000.0 * growth / interval.toMillis());
    Optional<Double> cpu =
        rate.apply(VmCounters::cpuMillis)
            .flatMap(millis ->
                next.counters()
                    .cpus()
                    .filter(cpus -> cpus > 0)
                    .map(cpus -> Math.min(1, millis / 1000 / cpus)));
    return new MeterState(
        next,
        interval,
        new MeasuredLoad(
            cpu,
            next.counters().memoryBytes().map(Long::doubleValue),
            rate.apply(VmCounters::readBytes),
            rate.apply(VmCounters::writtenBytes),
            rate.apply(VmCounters::receivedBytes),
            rate.apply(VmCounters::sentBytes)));
  }
}
