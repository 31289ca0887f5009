package ha.setup.survey;

import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Volumes of DRBD that are promoted by others than the cluster: at boot ({@code become-primary-on},
 * DRBD 8), or by whoever opens them ({@code auto-promote}, which DRBD 9 does unless told not to).
 */
final class DrbdPromotion {
  private static final Pattern AT_BOOT = Pattern.compile("(?m)^\\s*become-primary-on\\s+[^;]+;");
  private static final Pattern NOT_BY_ITSELF =
      Pattern.compile("(?m)^\\s*auto-promote\\s+(no|false|off)\\s*;");

  private DrbdPromotion() {}

  static List<Concern> of(FactSource source, List<Primitive> resources) {
    List<Concern> found = new ArrayList<>();
    boolean nine =
        source
            .text("/sys/module/drbd/version")
            .filter(version -> !version.startsWith("8"))
            .isPresent();
    resources.stream()
        .flatMap(r -> DrbdVolumes.name(r).stream())
        .distinct()
        .forEach(volume -> {
          Optional<String> dump = source.says("drbdadm", "dump", volume);
          if (dump.isEmpty()) {
            found.add(
                Concern.unseen(
                    "DRBD knows nothing of the volume " + volume + " here",
                    "drbdadm dump " + volume + " says why"));
          } else if (AT_BOOT.matcher(dump.get()).find()) {
            found.add(
                Concern.refuses(
                    "DRBD promotes " + volume + " at boot, which is for the cluster to do",
                    "take become-primary-on out of its configuration in /etc/drbd.d"));
          } else if (nine && !NOT_BY_ITSELF.matcher(dump.get()).find()) {
            found.add(
                Concern.warns(
                    "DRBD promotes " + volume + " for whoever opens it, not for the cluster alone",
                    "write options { auto-promote no; } into its resource in /etc/drbd.d, then"
                        + " drbdadm adjust "
                        + volume));
          }
        });
    return found;
  }
}
