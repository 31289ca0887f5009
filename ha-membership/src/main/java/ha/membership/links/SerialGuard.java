package ha.membership.links;

import java.io.ObjectInputFilter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Disables Java object deserialization in the process, because it is an unused attack surface. */
final class SerialGuard {
  private static final Logger LOG = LoggerFactory.getLogger(SerialGuard.class);

  private SerialGuard() {}

  static synchronized void install() {
    if (ObjectInputFilter.Config.getSerialFilter() != null) {
      return;
    }
    try {
      ObjectInputFilter.Config.setSerialFilter(info -> ObjectInputFilter.Status.REJECTED);
    } catch (IllegalStateException e) {
      LOG.warn("cannot disable Java object deserialization: {}", e.getMessage());
    }
  }
}
