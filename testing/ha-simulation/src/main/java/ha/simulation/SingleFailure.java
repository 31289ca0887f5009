package ha.simulation;

import java.time.Duration;

/** The failures of {@link PauseRun}, and how long each may keep an uninvolved VM from writing. */
enum SingleFailure {
  SERVER_DIES,
  SERVER_HANGS,
  MAINS,
  REBOOT,
  DAEMON_CRASH,
  BMC_DIES,
  DISK_FAILS,
  LAN_CABLE,
  DIRECT_CABLE,
  SMALL_MTU,
  TIE_BREAKER_DIES,

  /** The following ones come and go. */
  FREEZES,
  SLOW_SYSTEM_DISK,
  SLOW_DATA_DISK,
  CHANGING_MTU,
  LOSS,

  DELAY,
  LOSS_ON_DIRECT_CABLE,
  LOOSE_LAN_CABLE,
  LOOSE_DIRECT_CABLE,
  SLOW_TIE_BREAKER,
  LOSS_TO_TIE_BREAKER;

  /** Seconds. DRBD notices a silent peer within 7 s, and then asks the cluster. */
  private static final int DISCONNECTION = 10;

  boolean comesAndGoes() {
    return compareTo(FREEZES) >= 0;
  }

  boolean suits(AddedDevice setup) {
    return switch (this) {
      case BMC_DIES -> setup.hasBmcs();
      case TIE_BREAKER_DIES, SLOW_TIE_BREAKER, LOSS_TO_TIE_BREAKER -> setup.isTieBreaker();
      default -> true;
    };
  }

  /** Whether the VMs of the affected server may stop or migrate. Otherwise no VM is involved. */
  boolean involvesServer() {
    return switch (this) {
      case SERVER_DIES, SERVER_HANGS, MAINS, REBOOT, DISK_FAILS, FREEZES -> true;
      default -> false;
    };
  }

  /** The manual's page on the simulation explains each limit. */
  Duration longestPause(AddedDevice setup) {
    return Duration.ofSeconds(
        switch (this) {
          case REBOOT,
              BMC_DIES,
              LAN_CABLE,
              LOOSE_LAN_CABLE,
              TIE_BREAKER_DIES,
              SLOW_TIE_BREAKER,
              LOSS_TO_TIE_BREAKER,
              SLOW_SYSTEM_DISK,
              LOSS,
              DELAY ->
              1;
          case DIRECT_CABLE, LOOSE_DIRECT_CABLE, LOSS_ON_DIRECT_CABLE, DISK_FAILS -> DISCONNECTION;
          case SMALL_MTU, CHANGING_MTU, SLOW_DATA_DISK -> 16;
          case DAEMON_CRASH -> setup.isWitness() ? 1 : lostServer(setup, setup.hasBmcs());
          case SERVER_DIES, SERVER_HANGS, FREEZES -> lostServer(setup, setup.hasBmcs());
          case MAINS -> lostServer(setup, false);
        });
  }

  private static int lostServer(AddedDevice setup, boolean bmcWorks) {
    if (setup.isWitness()) {
      return DISCONNECTION;
    }
    return bmcWorks ? 22 : 60;
  }
}
