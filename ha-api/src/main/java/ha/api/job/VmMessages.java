package ha.api.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.HypervisorType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The queries and answers of the endpoints that describe VMs. */
public interface VmMessages {

  /** Asks about one VM. */
  record OfVm(ResourceId vm) {}

  /** Asks the node that runs a VM about its guest. */
  record OfGuest(NodeName node, ResourceId vm) {}

  /**
   * The configured hardware of a VM. The sizes and devices are missing if its definition cannot be
   * read on the node that answers.
   *
   * @param typed whether the VM is in the section {@code vms}
   * @param applied false if a job has yet to create or change the VM as it is configured
   * @param file the path of its definition, unless that is in the cluster configuration
   * @param volumes the managed volumes that contain its disks
   * @param settings empty unless the VM is typed
   * @param pending the changes that take effect at the next start, as text
   */
  record VmDetails(
      boolean typed,
      boolean applied,
      Optional<String> file,
      Optional<Long> memoryBytes,
      Optional<Integer> cpus,
      List<DiskDetails> disks,
      List<NetworkDetails> networks,
      List<ResourceId> volumes,
      List<SettingDetails> settings,
      List<String> pending) {
    public VmDetails {
      disks = List.copyOf(disks);
      networks = List.copyOf(networks);
      volumes = List.copyOf(volumes);
      settings = List.copyOf(settings);
      pending = List.copyOf(pending);
    }
  }

  /**
   * A writable disk. Only the disks of a typed VM have a name and a target.
   *
   * @param target the device in the guest, such as {@code vda}
   * @param source the device or file on the host
   * @param bytes absent unless the disk is on one of the VM's managed volumes
   * @param detached true if the guest no longer has the disk, but its data remains
   */
  record DiskDetails(
      Optional<String> name,
      Optional<String> target,
      String source,
      Optional<Long> bytes,
      boolean detached) {}

  /** A network interface. Only those of a typed VM have a name, a bridge and a VLAN. */
  record NetworkDetails(
      Optional<String> name,
      String mac,
      Optional<String> bridge,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> vlan) {}

  /**
   * A key that {@link VolumeRequest.ChangeVm} can set.
   *
   * @param value absent if the default applies
   * @param standard the default, as the reference describes it
   * @param choices the allowed values; empty if they cannot be listed
   */
  record SettingDetails(
      String key, Optional<String> value, String standard, List<String> choices, String meaning) {
    public SettingDetails {
      choices = List.copyOf(choices);
    }
  }

  /**
   * The addresses and the load of a running guest.
   *
   * @param at when the counters were read (UTC)
   * @param addresses the IP addresses on the VM's network interfaces. The guest can falsify them.
   * @param fromAgent true if the guest agent has reported the addresses, and false if they are from
   *     the node's ARP table
   */
  record GuestReport(
      Instant at, List<String> addresses, boolean fromAgent, GuestCounters counters) {
    public GuestReport {
      addresses = List.copyOf(addresses);
    }
  }

  /**
   * The hypervisor's counters. The totals restart when the VM starts or migrates. A value is absent
   * if the hypervisor does not report it at this moment.
   *
   * @param cpuMillis the total CPU time
   * @param memoryBytes the node's memory that the VM occupies now
   */
  record GuestCounters(
      Optional<Long> cpus,
      Optional<Long> cpuMillis,
      Optional<Long> memoryBytes,
      Optional<Long> readBytes,
      Optional<Long> writtenBytes,
      Optional<Long> receivedBytes,
      Optional<Long> sentBytes) {}

  /**
   * The online servers, with the resources that a new VM can use.
   *
   * @param fileSystems the resources that mount a cluster file system
   */
  record VmChoices(List<ServerChoices> servers, List<ResourceId> fileSystems) {
    public VmChoices {
      servers = List.copyOf(servers);
      fileSystems = List.copyOf(fileSystems);
    }
  }

  /**
   * The resources of one server.
   *
   * @param hypervisor the default for a new VM; absent if the server did not answer
   * @param bridges without those that reach only this server
   * @param problem why the server did not answer, or cannot use its default hypervisor
   */
  record ServerChoices(
      NodeName node,
      Optional<HypervisorType> hypervisor,
      List<String> bridges,
      List<FreeSpace> volumeGroups,
      Optional<String> problem) {
    public ServerChoices {
      bridges = List.copyOf(bridges);
      volumeGroups = List.copyOf(volumeGroups);
    }
  }

  /** An LVM volume group. */
  record FreeSpace(String name, long freeBytes) {}
}
