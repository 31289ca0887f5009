package ha.fencing.device;

import java.util.Optional;

/** A fence device that is built into one server and can report which server that is. */
public interface BmcDevice extends FenceDevice {
  /**
   * The UUID of the server. The byte order depends on the vendor. Empty if the BMC does not report
   * one in time. Call this after {@link #monitor}.
   */
  Optional<byte[]> systemGuid(Deadline deadline);
}
