package ha.api;

import ha.api.job.CloudInitSettings;
import ha.api.job.VolumeRequest;
import ha.model.FixedMap;
import ha.model.ResourceId;
import ha.model.vm.HypervisorType;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The queries and answers of the routes that import an OVA file. */
public interface OvaMessages {
  /**
   * Starts an import. Exactly one field must be present.
   *
   * @param path a file on the node that receives the request
   * @param bytes the size of the file that the caller will upload
   */
  record OpenOva(Optional<String> path, Optional<Long> bytes) {}

  /** Names an import by the ID in its first answer. */
  record OfOva(String id) {}

  /** One import. It has neither a VM nor an error until its file has been checked. */
  record OvaState(String id, Optional<OvaSummary> vm, Optional<ApiError> error) {}

  /**
   * The VM in an OVA.
   *
   * @param name absent if the name in the file cannot be converted to the name of a VM
   * @param description the original name and the hardware, as text
   * @param interfaces at least one, because every VM gets a network interface
   * @param unused the parts of the OVA that have no equivalent in the new VM
   */
  record OvaSummary(
      Optional<ResourceId> name,
      String description,
      long memoryBytes,
      int cpus,
      List<OvaInterface> interfaces,
      List<String> unused) {
    public OvaSummary {
      interfaces = List.copyOf(interfaces);
      unused = List.copyOf(unused);
    }
  }

  /**
   * A network interface.
   *
   * @param name its key in the new VM's list of networks
   * @param network the network to which it was connected; can be empty
   */
  record OvaInterface(String name, String network, Optional<String> mac) {}

  /**
   * The user's choices for the new VM. See {@link VolumeRequest.CreateVm}.
   *
   * @param memoryBytes absent: as in the file
   * @param bridge that of the first interface
   * @param settings replace the values from the file. With several interfaces, each needs {@code
   *     networks.NAME.bridge}.
   */
  record OvaOptions(
      ResourceId name,
      Optional<Long> memoryBytes,
      VolumeRequest.StorageTarget target,
      Optional<HypervisorType> hypervisor,
      Optional<String> bridge,
      boolean newMacs,
      Optional<CloudInitSettings> cloudInit,
      boolean setUpSsh,
      boolean start,
      SortedMap<String, String> settings) {
    public OvaOptions {
      settings = FixedMap.copyOf(settings);
    }
  }

  /** Asks for the request that creates the VM of an import. */
  record PlanOva(String id, OvaOptions options) {}

  /** A request for {@code jobs/start}, and the warnings that concern the file. */
  record PlannedOva(VolumeRequest request, List<String> warnings) {
    public PlannedOva {
      warnings = List.copyOf(warnings);
    }
  }
}
