package ha.host;

import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/** The commands that jobs need from both hypervisors. */
public interface HypervisorDriver {
  /** A domain on this node. It is not {@code running} if it is paused or is shutting down. */
  record ListedGuest(int id, boolean running) {}

  ToolQuery<Optional<ListedGuest>> find(String name);

  ToolQuery<Boolean> isActive(VmRecord vm);

  /** The input for {@link ha.host.domain.VmRenderer#observe}. */
  ToolQuery<String> describe(VmRecord vm);

  List<String> pause(String domain);

  List<String> resume(String domain);

  List<String> console(String name);

  /** Inserts the CD of the VM's record, or ejects the CD if the record has none. */
  List<String> changeCd(VmRecord vm);

  List<String> attach(VmRecord vm, VmDevice device);

  List<String> detach(VmRecord vm, VmDevice device);

  /** The commands that give an attached device its new source. */
  List<List<String>> update(VmRecord vm, VmDevice device);
}
