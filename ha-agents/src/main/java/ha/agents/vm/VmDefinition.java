package ha.agents.vm;

import ha.agents.filesystem.DiskFileFlushes.GuestDisk;
import ha.model.vm.StartObstacle;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The text that defines a VM for its hypervisor. */
public interface VmDefinition {
  String text();

  /** 0 if the text does not set it. */
  long memoryBytes();

  int cpus();

  List<String> macAddresses();

  /**
   * The host's bridges and other interfaces to which the VM is attached.
   *
   * @param root the root of the host's file system, which has the hypervisor's network settings
   */
  List<String> hostInterfaces(Path root);

  /** The files and block devices to which the guest can write. */
  List<String> writableDisks();

  /**
   * The host's files, directories and block devices in which the guest keeps data, including its
   * UEFI variables.
   *
   * @param root the root of the host's file system, which has the hypervisor's storage settings
   */
  List<String> writablePaths(Path root);

  /** The writable disks that can be files on a cluster file system. */
  List<GuestDisk> diskFiles();

  /** True if a start needs a passed-through USB, PCI or other device of the host. */
  boolean needsHostDevice();

  /** In lower case. */
  Optional<String> uuid();

  /** The mistakes in the text that prevent a start under that name on any node. */
  List<String> errors(String name);

  /**
   * The obstacle that each path of the definition would be if it did not exist. A directory ends
   * with a slash.
   */
  List<StartObstacle> requiredPaths();

  /** The reasons why the cluster cannot manage this VM. */
  default List<String> problems(String name) {
    return errors(name);
  }

  /** True if the text contains a VNC or SPICE password. */
  boolean hasPassword();
}
