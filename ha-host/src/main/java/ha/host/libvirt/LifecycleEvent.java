package ha.host.libvirt;

import java.util.Optional;
import java.util.regex.Pattern;

/** A line of {@code virsh event}. */
public record LifecycleEvent(String domain, String change) {
  /** Older versions of virsh do not quote the name. */
  private static final Pattern LINE = Pattern.compile(" for domain '?(.+?)'?: ");

  public static Optional<LifecycleEvent> parse(String line) {
    return LINE.matcher(line)
        .results()
        .findFirst()
        .map(found -> new LifecycleEvent(found.group(1), line.substring(found.end()).strip()));
  }

  /** A signal to QEMU is reported as a host request. */
  public boolean isGuestPowerOff() {
    return change.equals("Shutdown Finished after guest request");
  }

  public boolean isStart() {
    return change.startsWith("Started");
  }

  public boolean isResume() {
    return change.startsWith("Resumed");
  }

  public boolean isPause() {
    return change.startsWith("Suspended");
  }
}
