package ha.setup.preflight;

import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdDump;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds DRBD volumes that are promoted outside the cluster: at boot ({@code become-primary-on} in
 * DRBD 8), or when they are opened ({@code auto-promote}, the default in DRBD 9).
 */
final class DrbdPromotion {

  private DrbdPromotion() {}

  static List<PreflightIssue> of(
      FactSource source, List<Primitive> resources, Set<String> skipped) {
    List<PreflightIssue> found = new ArrayList<>();
    boolean nine =
        source
            .text("/sys/module/drbd/version")
            .filter(version -> !version.startsWith("8"))
            .isPresent();
    resources.stream()
        .flatMap(r -> DrbdVolumes.name(r).stream())
        .distinct()
        .filter(volume -> !skipped.contains(volume))
        .forEach(volume -> check(source, volume, nine).ifPresent(found::add));
    return found;
  }

  private static Optional<PreflightIssue> check(FactSource source, String volume, boolean nine) {
    DrbdDump dump;
    try {
      dump = source.query(DrbdDriver.dump(volume));
    } catch (FactSource.ToolFailure e) {
      return Optional.of(
          PreflightIssue.unseen(
              SetupCode.CHECK_SKIPPED,
              "the DRBD configuration of " + volume + " cannot be read: " + e.getMessage(),
              e.remedy()));
    }
    if (dump.promotesAtBoot()) {
      return Optional.of(
          PreflightIssue.refuses(
              SetupCode.STARTED_AT_BOOT,
              "DRBD promotes " + volume + " at boot, but only the cluster may do that",
              "remove 'become-primary-on' from the DRBD resource's configuration in /etc/drbd.d"));
    }
    return nine && dump.promotesAutomatically()
        ? Optional.of(
            PreflightIssue.warns(
                SetupCode.STARTED_AT_BOOT,
                "DRBD promotes "
                    + volume
                    + " automatically when any program opens it, bypassing the cluster",
                "add 'options { auto-promote no; }' to the DRBD resource in /etc/drbd.d, then run"
                    + " drbdadm adjust "
                    + volume))
        : Optional.empty();
  }
}
