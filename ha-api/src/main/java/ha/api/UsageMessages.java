package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** The load and the free capacity of servers and VMs. None of it is in the replicated log. */
public interface UsageMessages {
  /**
   * The averages of one interval. A value is absent if it was not measured. The disk and network
   * rates of a server are the sums of its VMs.
   *
   * @param cpu the used share of all CPUs of the VM or server, from 0 to 1
   * @param memory the bytes that are in use on the server, or that the VM occupies there
   * @param diskRead bytes per second
   * @param diskWrite bytes per second
   * @param networkIn bytes per second
   * @param networkOut bytes per second
   */
  record MeasuredLoad(
      Optional<Double> cpu,
      Optional<Double> memory,
      Optional<Double> diskRead,
      Optional<Double> diskWrite,
      Optional<Double> networkIn,
      Optional<Double> networkOut) {
    public static final MeasuredLoad UNKNOWN = of(_ -> Optional.empty());

    /** Takes each value by its index in {@link #values}. */
    public static MeasuredLoad of(IntFunction<Optional<Double>> value) {
      return new MeasuredLoad(
          value.apply(0),
          value.apply(1),
          value.apply(2),
          value.apply(3),
          value.apply(4),
          value.apply(5));
    }

    public List<Optional<Double>> values() {
      return List.of(cpu, memory, diskRead, diskWrite, networkIn, networkOut);
    }
  }

  /**
   * Asks one server for its usage.
   *
   * @param addresses if true, the server also looks up the guests' IP addresses for later answers
   */
  record OfUsage(NodeName node, Optional<Boolean> addresses) {}

  /**
   * The latest measurements of one server.
   *
   * @param memoryBytes the installed memory
   * @param vms the VMs that run there
   */
  record NodeUsage(
      NodeName node,
      Optional<Long> cpus,
      Optional<Long> memoryBytes,
      MeasuredLoad load,
      List<GroupSpace> volumeGroups,
      List<VmUsage> vms) {}

  /** The size and the unallocated space of an LVM volume group. */
  record GroupSpace(String name, long bytes, long freeBytes) {}

  /**
   * The latest measurements of a running VM.
   *
   * @param addresses from the guest agent or the ARP table. The guest can falsify them.
   */
  record VmUsage(ResourceId vm, MeasuredLoad load, List<String> addresses) {}

  /**
   * The usage of all online servers.
   *
   * @param unanswered the online servers that did not answer
   * @param spareMemoryBytes the memory of the largest new VM with which all running VMs would still
   *     fit after the loss of any server; negative if they do not fit now, and absent if unknown
   * @param spareDiskBytes the largest disk of a new VM that fits on two servers, beside the space
   *     for backups; absent if unknown
   */
  record ClusterUsage(
      List<NodeUsage> servers,
      List<NodeName> unanswered,
      Optional<Long> spareMemoryBytes,
      Optional<Long> spareDiskBytes) {}

  /** The length of a graph. */
  enum UsagePeriod {
    HOUR(Duration.ofMinutes(1), 60),
    DAY(Duration.ofMinutes(10), 144),
    WEEK(Duration.ofHours(1), 168);

    public final Duration step;
    public final int points;

    UsagePeriod(Duration step, int points) {
      this.step = step;
      this.points = points;
    }

    public Duration length() {
      return step.multipliedBy(points);
    }
  }

  /** Asks for a VM's history on all servers. */
  record OfVmHistory(ResourceId vm, UsagePeriod period) {}

  /** Asks for the history of a server, or of one VM on it. */
  record OfNodeHistory(NodeName node, Optional<ResourceId> vm, UsagePeriod period) {}

  /**
   * The data of the graphs.
   *
   * @param step the length of each point's interval
   * @param points oldest first, without the intervals that have no measurement
   * @param missing the servers whose part of the history is not available now
   */
  record UsageHistory(
      Duration step, List<UsagePoint> points, List<UsageMark> marks, List<NodeName> missing) {}

  /**
   * One interval.
   *
   * @param at its start (UTC)
   * @param samples the number of measurements in the average
   */
  record UsagePoint(Instant at, int samples, MeasuredLoad load) {
    /** The weighted average of two parts of an interval. */
    public UsagePoint plus(UsagePoint other) {
      int total = samples + other.samples;
      return new UsagePoint(
          at,
          total,
          MeasuredLoad.of(index -> {
            Optional<Double> own = load.values().get(index);
            Optional<Double> added = other.load.values().get(index);
            return own.map(value -> (value * samples + added.orElse(value) * other.samples) / total)
                .or(() -> added);
          }));
    }
  }

  /**
   * An event that explains a change in a graph.
   *
   * @param to the VM's new server
   */
  record UsageMark(Instant at, UsageMarkKind kind, ResourceId vm, Optional<NodeName> to) {}

  /** The events that graphs show. */
  enum UsageMarkKind {
    MIGRATION,
    FAILOVER,
    BACKUP
  }
}
