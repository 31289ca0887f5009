package ha.host.view;

import ha.agents.command.MonoClock;
import ha.host.VmCounters;
import ha.host.drbd.DrbdDriver;
import ha.host.libvirt.DomainStats;
import ha.host.libvirt.LibvirtDriver;
import ha.host.libvirt.LifecycleEvent;
import ha.host.xen.Domain;
import ha.host.xen.XenDriver;
import ha.model.MonoTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * This node's view of its VMs and replicas. It runs nothing until a resource is watched.
 * Thread-safe.
 */
public final class HostView {
  private final MonoClock clock;
  private final ToolView<Map<String, String>> drbd;
  private final ToolView<List<Domain>> xen;
  private final Map<LibvirtDriver, ToolView<Map<String, DomainStats>>> libvirt =
      new ConcurrentHashMap<>();

  /** The time of the latest request for each VM's counters. */
  private final Map<String, MonoTime> sampled = new ConcurrentHashMap<>();

  public HostView(MonoClock clock) {
    this.clock = clock;
    this.drbd = new ToolView<>(DrbdDriver.events(), clock);
    this.xen = new ToolView<>(XenDriver.XL.events(), clock);
  }

  public ToolView<Map<String, String>> drbd() {
    return drbd;
  }

  public ToolView<List<Domain>> xen() {
    return xen;
  }

  public ToolView<Map<String, DomainStats>> libvirt(LibvirtDriver driver) {
    return libvirt.computeIfAbsent(driver, _ -> new ToolView<>(driver.events(), clock));
  }

  public GuestList xenGuests() {
    return new GuestList(
        xen,
        XenDriver.XL.domains().map(all -> all.stream().map(Domain::name).toList()),
        line -> line.contains(XenDriver.DOMAIN_CREATED));
  }

  public GuestList libvirtGuests(LibvirtDriver driver) {
    return new GuestList(
        libvirt(driver),
        driver.activeNames(),
        line -> LifecycleEvent.parse(line).filter(e -> e.isStart() || e.isResume()).isPresent());
  }

  /** Empty if unknown. */
  public Optional<List<Domain>> xenDomains() {
    return xen.latest().flatMap(ToolView.Reading::value);
  }

  /** Empty if the counters are unknown, or have not been read since the previous call. */
  public Optional<VmSample> xenSample(String name) {
    return sample(
        xen,
        name,
        all ->
            all.stream()
                .filter(domain -> domain.name().equals(name))
                .findFirst()
                .map(Domain::counters));
  }

  /** Like {@link #xenSample}. */
  public Optional<VmSample> libvirtSample(LibvirtDriver driver, String name) {
    return sample(
        libvirt(driver),
        name,
        all ->
            Optional.ofNullable(all.get(name))
                .map(DomainStats::counters)
                .filter(counters ->
                    counters.cpus().isPresent()
                        && counters.cpuMillis().isPresent()
                        && counters.writtenBytes().isPresent()));
  }

  /** The counters in the monitors' last reading, by domain. The reading may be old. */
  public Map<String, VmSample> xenSamples() {
    Map<String, VmSample> all = new TreeMap<>();
    xen.lastOfAnyAge()
        .ifPresent(reading ->
            reading
                .value()
                .orElse(List.of())
                .forEach(domain ->
                    all.put(domain.name(), new VmSample(domain.counters(), reading.at()))));
    return all;
  }

  /** Like {@link #xenSamples}. */
  public Optional<VmSample> lastLibvirtSample(LibvirtDriver driver, String name) {
    return libvirt(driver)
        .lastOfAnyAge()
        .flatMap(reading ->
            reading
                .value()
                .map(all -> all.get(name))
                .map(stats -> new VmSample(stats.counters(), reading.at())));
  }

  /** Callers compute rates, so each sample must be newer than the previous one. */
  private <T> Optional<VmSample> sample(
      ToolView<T> tool, String name, Function<T, Optional<VmCounters>> select) {
    MonoTime previous = sampled.put(name, clock.now());
    return tool.latest()
        .filter(reading -> previous == null || previous.before(reading.began()))
        .flatMap(reading ->
            reading.value().flatMap(select).map(counters -> new VmSample(counters, reading.at())));
  }
}
