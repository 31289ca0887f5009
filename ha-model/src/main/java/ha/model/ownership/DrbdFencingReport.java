package ha.model.ownership;

import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The node attribute that reports a manual DRBD volume without the cluster's fencing policy and
 * handler. Its value is the reason why the node has not added them.
 */
public final class DrbdFencingReport {
  public static final String ADVICE =
      "set 'fencing resource-and-stonith' and the handler 'fence-peer' as in"
          + " /usr/share/ha/drbd/example.res";

  private DrbdFencingReport() {}

  public static String attribute(ResourceId resource) {
    return "#drbd-unfenced/" + resource.base();
  }

  /** The DRBD resources whose files the cluster has not written. Each has a DRBD name. */
  public static List<Primitive> manualVolumes(Definitions definitions, ClusterRecord record) {
    Set<String> managed = new TreeSet<>();
    record.volumes().forEach(volume -> managed.add(volume.name().value()));
    definitions.vms().forEach((vm, spec) -> managed.add(spec.volume(vm).value()));
    return definitions.primitives().stream()
        .filter(one -> DrbdVolumes.name(one).filter(name -> !managed.contains(name)).isPresent())
        .toList();
  }

  public static String text(String name, String nodes) {
    return ("the DRBD resource %s lacks the cluster's fencing policy or fence-peer handler on %s,"
            + " so a failover would lose writes")
        .formatted(name, nodes);
  }
}
