package ha.host.domain;

import ha.model.vm.VmSpec;
import java.util.Optional;

/**
 * A difference between a running guest and its record, which the next start removes.
 *
 * @param key a path such as {@code memory} or {@code disks.data}
 * @param running absent if the guest does not have the setting or device
 * @param configured absent if the record does not have it
 */
public record PendingChange(String key, Optional<String> running, Optional<String> configured) {
  public String text() {
    String absent = key.endsWith("bus") ? "default" : "none";
    return key + ": " + running.orElse(absent) + " -> " + configured.orElse(absent);
  }

  /** False if the guest has the same devices with and without this change. */
  public boolean mayAffectDevices() {
    return !key.equals(VmSpec.MEMORY) && !key.equals(VmSpec.CPUS);
  }
}
