package ha.model.ledger;

import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import java.util.ArrayList;
import java.util.List;

/** How the scheduler places typed VMs during and after the upgrade to {@link #FORMAT} (ADR 15). */
public enum PlacementMode {
  /** Like any other resource, because the next leader may be a daemon of 1.2.0. */
  GENERIC,
  /** No VM migrates for a reason that 1.2.0 ignored, until the configuration is changed. */
  UPGRADED,
  FULL;

  public static final int FORMAT = 11;

  /** No configuration can contain this name. */
  private static final String OPTION = "#vm-placement";

  public static PlacementMode of(ClusterRecord record) {
    List<Revision> revisions = record.revisions();
    long since = record.vmPlacementSince().orElse(0L);
    if (record.vmPlacementSince().isEmpty()) {
      return record.revision().filter(Revision::hasNewDefaults).isPresent() ? FULL : GENERIC;
    }
    List<Revision> later = revisions.stream().filter(each -> each.number() >= since).toList();
    boolean unchanged =
        !later.isEmpty()
            && later.getFirst().number() == since
            && later.getFirst().newDefaults().isEmpty()
            && later.stream().allMatch(each -> each.yaml().equals(later.getFirst().yaml()));
    return unchanged ? UPGRADED : FULL;
  }

  /** The mode in the input of a plan. */
  public static PlacementMode of(Definitions effective) {
    return AttributeSet.withoutRule(effective.clusterOptions(), OPTION)
        .map(PlacementMode::valueOf)
        .orElse(FULL);
  }

  /** Whether the placement of typed VMs decides on this resource, and counts its memory. */
  public static boolean placesAsVm(Definitions effective, ResourceId resource) {
    return effective.vms().containsKey(resource) && of(effective) != GENERIC;
  }

  public Definitions addTo(Definitions effective) {
    if (this == of(effective) || effective.vms().isEmpty()) {
      return effective;
    }
    List<AttributeSet> options = new ArrayList<>(effective.clusterOptions());
    options.removeIf(set -> set.id().equals(OPTION));
    options.add(AttributeSet.of(OPTION, Score.ZERO, OPTION, name()));
    return effective.withClusterOptions(options);
  }
}
