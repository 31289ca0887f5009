package ha.vm.move;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.UsageMessages.OfNodeHistory;
import ha.api.UsageMessages.OfUsage;
import ha.api.UsageMessages.UsagePeriod;
import ha.api.UsageMessages.UsagePoint;
import ha.api.job.VolumeRequest.BalanceVms;
import ha.api.job.VolumeRequest.CpuUsage;
import ha.jobs.ClusterApi;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the CPU load of the last hour for a balancing. The log does not have it. Blocks. */
final class CpuReadings {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** In minutes. A guest's boot says little about its load. */
  private static final int MIN_SAMPLES = 10;

  private CpuReadings() {}

  /** The request has no load if a server does not answer, because that one would look idle. */
  static BalanceVms request(ClusterApi cluster) throws Refusal {
    ClusterStatus status = cluster.ask(Endpoints.STATUS);
    List<NodeName> servers = status.onlineServers();
    SortedMap<NodeName, Long> cpus = new TreeMap<>();
    cluster
        .askEach(
            servers, Endpoints.NODE_USAGE, node -> new OfUsage(node, Optional.empty()), TIMEOUT)
        .forEach((node, usage) -> usage.cpus().ifPresent(count -> cpus.put(node, count)));
    if (cpus.size() < servers.size()) {
      return new BalanceVms(Optional.empty());
    }
    SortedMap<ResourceId, Double> shares = new TreeMap<>();
    for (ResourceStatus vm : status.vms()) {
      var parts =
          cluster.askEach(
              servers,
              Endpoints.NODE_USAGE_HISTORY,
              node -> new OfNodeHistory(node, Optional.of(vm.id()), UsagePeriod.HOUR),
              TIMEOUT);
      if (parts.size() < servers.size()) {
        return new BalanceVms(Optional.empty());
      }
      average(parts.values().stream().flatMap(part -> part.points().stream()).toList())
          .ifPresent(share -> shares.put(vm.id(), share));
    }
    return new BalanceVms(Optional.of(new CpuUsage(cpus, shares)));
  }

  static Optional<Double> average(List<UsagePoint> points) {
    return points.stream()
        .filter(point -> point.load().cpu().isPresent() && point.samples() > 0)
        .reduce(UsagePoint::plus)
        .filter(all -> all.samples() >= MIN_SAMPLES)
        .flatMap(all -> all.load().cpu());
  }
}
