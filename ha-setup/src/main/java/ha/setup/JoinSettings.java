package ha.setup;

import java.util.Optional;

/**
 * The choices of {@code hactl init} that apply to a joining server.
 *
 * @param nas the fence disk of {@link FenceMethod#WATCHDOG}; absent if a witness follows
 * @param vms whether the server is prepared for VMs
 */
public record JoinSettings(
    FenceMethod fencing, Optional<NasTieBreaker> nas, boolean allowsSoftdog, boolean vms) {
  public static final JoinSettings PLAIN =
      new JoinSettings(FenceMethod.BMC, Optional.empty(), false, false);
}
