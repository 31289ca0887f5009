package ha.core.api.status;

import ha.api.NodeHardware;
import ha.api.NodeHardware.Sensor;
import ha.api.NodeHardware.Source;
import ha.api.NodeHardware.Unreadable;
import ha.api.NodeStatus;
import ha.api.StatusProblem;
import ha.core.api.status.HardwareInventory.KnownPart;
import ha.core.api.view.ApiView;
import ha.core.controller.event.CoreEvent;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.hardware.HardwareSettings;
import ha.model.hardware.SensorReading.Condition;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Combines the members' sensor reports into the hardware status of each node. */
public record HardwareReadings(ApiView view) {
  /** Empty if hardware monitoring is off, or if the node is a witness or offline. */
  public Optional<NodeHardware> of(NodeName node) {
    return reports(node)
        .map(reports -> combine(reports, HardwareInventory.of(view.record(), node)));
  }

  /** The events that add new parts to the inventories. Requires the leader's view. */
  public List<CoreEvent> inventoryUpdates() {
    List<CoreEvent> updates = new ArrayList<>();
    for (NodeName node : view.reports().keySet()) {
      HardwareInventory before = HardwareInventory.of(view.record(), node);
      HardwareInventory after = before;
      for (var entry : reports(node).orElse(Map.of()).entrySet()) {
        if (entry.getValue().isPresent()) {
          after = after.with(entry.getKey(), entry.getValue().get());
        }
      }
      if (!after.equals(before)) {
        updates.add(
            new CoreEvent.AttributeOrdered(
                node, HardwareInventory.ATTRIBUTE, Optional.of(after.write())));
      }
    }
    return updates;
  }

  List<KnownPart> missing(NodeName node) {
    HardwareInventory inventory = HardwareInventory.of(view.record(), node);
    List<KnownPart> missing = new ArrayList<>();
    reports(node)
        .orElse(Map.of())
        .forEach((source, report) ->
            report.ifPresent(read -> missing.addAll(inventory.missing(source, read))));
    return missing;
  }

  private Optional<Map<Source, Optional<SensorReport>>> reports(NodeName node) {
    return view.definitions()
        .filter(d -> HardwareSettings.of(d).monitoring())
        .filter(d -> view.reports().containsKey(node) && !d.witnesses().contains(node))
        .map(d -> reports(node, d));
  }

  private Map<Source, Optional<SensorReport>> reports(NodeName node, Definitions definitions) {
    Map<Source, Optional<SensorReport>> reports = new TreeMap<>();
    BmcAssignment.of(node, definitions, view.record())
        .ifPresent(bmc ->
            reports.put(
                Source.BMC,
                report(bmc.reader(), node, Source.BMC)
                    .map(report -> trusted(report, node, bmc.device(), definitions))));
    reports.put(Source.KERNEL, report(node, node, Source.KERNEL));
    reports.put(Source.SMART, report(node, node, Source.SMART));
    return reports;
  }

  /** A BMC that fails its check may belong to another server. */
  private SensorReport trusted(
      SensorReport report, NodeName node, DeviceId bmc, Definitions definitions) {
    boolean suspect =
        new FenceView(view, definitions)
            .devices(node).stream()
                .anyMatch(device ->
                    device.id().equals(bmc) && device.state() == NodeStatus.CheckState.FAILED);
    return suspect && report.failure().isEmpty()
        ? SensorReport.failed("the fence device " + bmc + " failed its last check")
        : report;
  }

  private Optional<SensorReport> report(NodeName reader, NodeName node, Source source) {
    return Optional.ofNullable(view.reports().get(reader))
        .map(report -> report.attributes().get(SensorReport.attribute(node, source)))
        .map(SensorReport::read);
  }

  private static NodeHardware combine(
      Map<Source, Optional<SensorReport>> reports, HardwareInventory inventory) {
    List<Sensor> sensors = new ArrayList<>();
    List<Unreadable> unreadable = new ArrayList<>();
    reports.forEach((source, report) -> {
      if (report.isEmpty()) {
        unreadable.add(new Unreadable(source, false, "not read yet"));
      } else {
        sensors.addAll(inventory.sensors(source, report.get()));
        report.get().failure().ifPresent(why -> unreadable.add(new Unreadable(source, true, why)));
      }
    });
    return new NodeHardware(sensors, unreadable);
  }

  List<StatusProblem> problems() {
    return view.reports().keySet().stream()
        .flatMap(node -> of(node).stream().flatMap(hardware -> problems(node, hardware)))
        .toList();
  }

  private Stream<StatusProblem> problems(NodeName node, NodeHardware hardware) {
    List<Sensor> missing = missing(node).stream().map(KnownPart::asMissing).toList();
    return Stream.concat(
            hardware.faults().stream()
                .map(sensor ->
                    missing.contains(sensor)
                        ? new HardwareProblems.HardwareMissing(
                            node, sensor.component(), sensor.name())
                        : fault(node, sensor)),
            hardware.unreadable().stream()
                .filter(Unreadable::failed)
                .map(gap ->
                    new HardwareProblems.HardwareUnreadable(node, gap.source(), gap.detail())))
        .map(kind -> StatusProblem.of(Problem.Severity.WARNING, node, kind));
  }

  private static ProblemKind fault(NodeName node, Sensor sensor) {
    return sensor.condition() == Condition.CRITICAL
        ? new HardwareProblems.HardwareCritical(
            node, sensor.component(), sensor.name(), sensor.detail())
        : new HardwareProblems.HardwareWarning(
            node, sensor.component(), sensor.name(), sensor.detail());
  }
}
