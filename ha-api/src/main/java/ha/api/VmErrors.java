package ha.api;

import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import java.util.Optional;

/** The errors about VMs that both the daemon and {@code hactl} report. */
public final class VmErrors {
  /** The node attribute that marks the servers of {@code hactl demo vms}. */
  public static final String DEMO_SERVER = "hactl-demo";

  private VmErrors() {}

  /** Present in a demo, where {@code virsh console} could reach a real VM of the same name. */
  public static Optional<ApiError> noConsole(Definitions definitions) {
    return definitions.nodes().values().stream()
        .filter(node -> AttributeSet.says(node.attributes(), DEMO_SERVER, "true"))
        .findFirst()
        .map(_ ->
            notInDemo("the demo's guests are simulated, and have no screen or serial console"));
  }

  public static ApiError notInDemo(String problem) {
    return ApiError.of(
        RequestError.NOT_IN_DEMO, problem, Fix.advice("use this function on real servers"));
  }

  public static ApiError notFound(ResourceId name) {
    return ApiError.of(
        VolumeError.NO_SUCH_VM, "there is no VM named '" + name + "'", Fix.hactl("vm", "list"));
  }

  public static ApiError notRunning(ResourceId name) {
    return ApiError.of(
        VolumeError.VM_NOT_RUNNING, name + " is not running", Fix.hactl("explain", name));
  }

  public static ApiError notTyped(ResourceId name) {
    return ApiError.of(
        VolumeError.VM_UNSUPPORTED,
        name + " is not in the section 'vms' of the configuration",
        Fix.hactl("vm", "convert", name),
        Fix.hactl("config", "edit"));
  }

  public static ApiError invalidChange(ResourceId name, String reason) {
    return ApiError.of(VolumeError.VM_CHANGE_INVALID, "VM " + name + ": " + reason);
  }
}
