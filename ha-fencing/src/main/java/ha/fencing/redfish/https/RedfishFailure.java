package ha.fencing.redfish.https;

import ha.fencing.device.Cause;
import ha.fencing.device.FenceResult;

/** A failed request or operation. The message never contains a secret. */
public final class RedfishFailure extends Exception {
  private final Cause reason;

  public RedfishFailure(Cause reason, String detail) {
    super(detail, null, false, false);
    this.reason = reason;
  }

  public Cause reason() {
    return reason;
  }

  public String detail() {
    return String.valueOf(getMessage());
  }

  /** True if a retry within the same operation is pointless. */
  public boolean isFinal() {
    return reason.lasting() || reason == Cause.CANCELLED;
  }

  public FenceResult result() {
    return FenceResult.failed(reason, detail());
  }
}
