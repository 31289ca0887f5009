package ha.storage.host;

import ha.agents.vm.CheckedHost;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

/** The programs and files of one node. */
public interface StorageHost extends CheckedHost {
  /** True if the program, given by its name or path, can be run. */
  boolean hasProgram(String program) throws InterruptedException;

  /** The path of {@code had-fence-peer}. */
  String fenceHandler();

  /**
   * True for a server of {@code hactl demo vms}. Unlike other nodes on loopback addresses, it
   * shares no files or programs with its peer.
   */
  default boolean isSimulated() {
    return false;
  }

  default ReplicaSecrets secrets() {
    return ReplicaSecrets.NONE;
  }

  /** This host with {@link #secrets}. A host whose replicas use no network ignores them. */
  default StorageHost withSecrets(ReplicaSecrets secrets) {
    return this;
  }

  /** Opens an existing block device. */
  default DiskFile open(String device, boolean writable) throws IOException {
    return LocalDiskFile.open(device, writable);
  }

  /**
   * Opens a device for reading past the page cache. Buffers and positions must be aligned to {@link
   * DiskFile#ALIGNMENT}.
   */
  default DiskFile openDirect(String device) throws IOException {
    return open(device, false);
  }

  /** True if an interface has this numeric address. */
  default boolean hasAddress(String address) throws IOException {
    return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)) != null;
  }
}
