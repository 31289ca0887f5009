package ha.core.identity;

import ha.model.NodeName;
import java.util.Optional;

/**
 * A reason to believe that a level controls another server.
 *
 * @param other the second node that {@code kind} refers to, or else the level's own node
 * @param order present for {@link Kind#STOPPED_SENDER}
 */
public record DeviceFault(Kind kind, NodeName other, Optional<FatalPowerOff> order) {
  /** The observation. */
  public enum Kind {
    /** The level reported off while its node was online. */
    READS_OFF,
    /** A device reported the system GUID of the other node. */
    OTHER_GUID,
    /** The node stayed online after a power-off that the level confirmed. */
    MISSED_NODE,
    /** The other node lost power right after it sent a power-off to this level. */
    STOPPED_SENDER,
    /** A fence of the other node powered off this node instead. */
    SWAPPED
  }

  /** A fault without a power-off command. */
  public static DeviceFault of(Kind kind, NodeName other) {
    return new DeviceFault(kind, other, Optional.empty());
  }

  /** The observation and the way to fix it. */
  public String text(PowerLevel level) {
    String fix = "; correct the address or outlet";
    String clear = fix + ", or, if the setting is correct, run: hactl fence clear " + level.node();
    String pattern =
        switch (kind) {
          case READS_OFF ->
              "%1$s reports that %2$s is powered off, but %2$s is online. The device is not used"
                  + " until it reports that the power is on"
                  + fix;
          case OTHER_GUID -> "%1$s reports the system GUID of %3$s, not of %2$s" + fix;
          case MISSED_NODE -> "%1$s confirmed a power-off, but %2$s stayed online" + clear;
          case STOPPED_SENDER ->
              "%1$s is probably the BMC of %3$s, because that node lost power right after sending a"
                  + " power-off command to that device"
                  + clear;
          case SWAPPED ->
              "%1$s is probably the BMC of %3$s, because an attempt to fence %3$s powered off %2$s"
                  + " instead"
                  + clear;
        };
    return pattern.formatted(level.names(), level.node(), other);
  }
}
