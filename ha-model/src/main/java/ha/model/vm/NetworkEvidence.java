package ha.model.vm;

import ha.model.NodeName;
import java.time.Instant;
import java.util.List;

/** The result of the test packets on one network of the VMs. */
public sealed interface NetworkEvidence {
  /** Packets pass in both directions. The last recorded exchange was at {@code confirmed}. */
  record PacketsPass(Instant confirmed) implements NetworkEvidence {}

  /** Packets between these nodes passed earlier, but are lost now. */
  record PacketsLost(List<NodeName> nodes) implements NetworkEvidence {}

  /** No packet has ever reached the peer, or the test cannot run now. This is no fault. */
  record PacketsNotVerified() implements NetworkEvidence {}
}
