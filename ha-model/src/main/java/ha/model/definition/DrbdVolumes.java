package ha.model.definition;

import ha.model.definition.ResourceDefinition.Primitive;
import java.util.Optional;

/** Resources of DRBD, whichever agent manages them. */
public final class DrbdVolumes {

  private DrbdVolumes() {}

  /** Whether the resource is one, which can be written only where it is promoted. */
  public static boolean isOne(Primitive resource) {
    return resource.agent().has(AgentTrait.DRBD);
  }

  /** What {@code drbd.conf} calls it. */
  public static Optional<String> name(Primitive resource) {
    return AgentTrait.DRBD.parameter(resource);
  }
}
