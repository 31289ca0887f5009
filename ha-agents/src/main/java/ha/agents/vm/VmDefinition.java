package ha.agents.vm;

import java.util.List;

/** The text that defines a VM for its hypervisor. A change keeps the rest of the text as it is. */
public interface VmDefinition {
  String text();

  /** 0 if the text does not set it. */
  long memoryBytes();

  int cpus();

  List<String> macAddresses();

  /** The files and block devices to which the guest can write. */
  List<String> writableDisks();

  /** The reasons why the cluster cannot manage this VM under that name. */
  List<String> problems(String name);

  /** True if the text contains a VNC or SPICE password. */
  boolean hasPassword();

  VmDefinition withMemory(long mib);

  VmDefinition withCpus(int count);
}
