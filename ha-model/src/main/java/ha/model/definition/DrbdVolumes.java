package ha.model.definition;

import ha.model.definition.ResourceDefinition.Primitive;
import java.util.Optional;

/** Recognizes DRBD resources, regardless of their agent. */
public final class DrbdVolumes {

  private DrbdVolumes() {}

  /** Whether this is a DRBD resource, which is writable only where it is promoted. */
  public static boolean isOne(Primitive resource) {
    return resource.agent().has(AgentTrait.DRBD);
  }

  /** The resource's name in {@code drbd.conf}. */
  public static Optional<String> name(Primitive resource) {
    return AgentTrait.DRBD.parameter(resource);
  }
}
