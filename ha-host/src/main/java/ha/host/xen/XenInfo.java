package ha.host.xen;

import ha.host.ToolText;
import java.util.Optional;

/** The output of {@code xl info}. */
public record XenInfo(String text) {
  public static final XenInfo UNKNOWN = new XenInfo("");

  public Optional<Long> totalMib() {
    return ToolText.number(text, "total_memory");
  }

  public Optional<Long> cpus() {
    return ToolText.number(text, "nr_cpus");
  }

  public Optional<Long> freeMib() {
    return ToolText.number(text, "free_memory");
  }

  /** A number that grows with each release. */
  public Optional<Long> version() {
    return ToolText.number(text, "xen_major")
        .flatMap(major -> ToolText.number(text, "xen_minor").map(minor -> major * 1000 + minor));
  }

  public boolean hasFixedDom0Memory() {
    return text.contains("dom0_mem=");
  }
}
