package ha.agents;

import java.util.SortedMap;
import java.util.TreeMap;

/** The agent variable that marks a storage resource on which a VM depends. */
public final class VmStorageFlag {
  private static final String NAME = "OCF_RESKEY_CRM_meta_vm_storage";

  private VmStorageFlag() {}

  public static SortedMap<String, String> addedTo(SortedMap<String, String> environment) {
    SortedMap<String, String> marked = new TreeMap<>(environment);
    marked.put(NAME, "true");
    return marked;
  }

  public static boolean isSet(AgentCall call) {
    return call.environment().containsKey(NAME);
  }
}
