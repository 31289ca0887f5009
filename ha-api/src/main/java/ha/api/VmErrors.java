package ha.api;

import ha.api.job.VolumeError;
import ha.model.ResourceId;
import ha.model.message.Fix;

/** The errors about VMs that both the daemon and {@code hactl} report. */
public final class VmErrors {
  private VmErrors() {}

  public static ApiError notFound(ResourceId name) {
    return ApiError.of(
        ApiError.Kind.NOT_FOUND,
        VolumeError.NO_SUCH_VM,
        "there is no VM named '" + name + "'",
        Fix.hactl("vm", "list"));
  }

  public static ApiError notRunning(ResourceId name) {
    return ApiError.of(
        ApiError.Kind.REFUSED,
        VolumeError.VM_NOT_RUNNING,
        name + " is not running",
        Fix.hactl("explain", name));
  }
}
