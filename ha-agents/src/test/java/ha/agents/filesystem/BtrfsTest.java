package ha.agents.filesystem;

/** A Btrfs mount has a different device number than its device. */
class BtrfsTest extends FilesystemContract {
  BtrfsTest() {
    super("btrfs");
  }
}
