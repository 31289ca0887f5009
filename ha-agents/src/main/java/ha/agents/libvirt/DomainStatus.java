package ha.agents.libvirt;

import ha.agents.AgentResult;
import ha.host.libvirt.DomainState;
import ha.host.libvirt.DomainState.Phase;
import java.util.Optional;

/** libvirt's answer to a query about one domain. */
sealed interface DomainStatus {
  /** The domain is active. */
  record Active(String uuid, DomainState state) implements DomainStatus {
    Phase phase() {
      return state.phase();
    }

    String sentence() {
      return "libvirt reports the domain as " + state.description();
    }
  }

  /**
   * The domain is not defined, or it is shut off.
   *
   * @param nameClash the UUID of another domain that has this domain's name
   */
  record Inactive(Optional<String> nameClash) implements DomainStatus {}

  /**
   * libvirt cannot be queried.
   *
   * @param hung libvirtd accepted the query but did not answer, so it may still process requests
   */
  record Unreachable(String reason, boolean hung) implements DomainStatus {}

  /** The operation's time ended before libvirt answered. */
  record OutOfTime(AgentResult result) implements DomainStatus {}

  default boolean is(Phase phase) {
    return this instanceof Active active && active.phase() == phase;
  }

  default String describe() {
    return switch (this) {
      case Active active -> active.sentence();
      case Inactive _ -> "the domain is not running";
      case Unreachable unreachable -> "libvirt does not respond: " + unreachable.reason();
      case OutOfTime late -> late.result().reason();
    };
  }
}
