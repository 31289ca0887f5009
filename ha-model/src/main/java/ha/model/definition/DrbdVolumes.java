package ha.model.definition;

import ha.model.definition.ResourceDefinition.Primitive;
import java.util.Map;
import java.util.Optional;

/** Resources of DRBD, whichever agent manages them. */
public final class DrbdVolumes {
  /** Which parameter names the resource in {@code drbd.conf}. */
  private static final Map<String, String> NAMED_BY =
      Map.of("drbd", "resource", "ocf:linbit:drbd", "drbd_resource");

  private DrbdVolumes() {}

  /** Whether the resource is one, which can be written only where it is promoted. */
  public static boolean isOne(Primitive resource) {
    return NAMED_BY.containsKey(resource.agent().toString());
  }

  /** What {@code drbd.conf} calls it. */
  public static Optional<String> name(Primitive resource) {
    return Optional.ofNullable(NAMED_BY.get(resource.agent().toString()))
        .flatMap(parameter -> AttributeSet.withoutRule(resource.parameters(), parameter));
  }
}
