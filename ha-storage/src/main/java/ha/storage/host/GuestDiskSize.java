package ha.storage.host;

import ha.host.libvirt.LibvirtDriver;
import ha.model.volume.ManagedVolume;
import ha.model.xml.XmlTree;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Reports a grown volume to the libvirt guests that have it open. */
public record GuestDiskSize(StorageTools tools) {
  private static final LibvirtDriver VIRSH = LibvirtDriver.SYSTEM;

  /** QEMU does not notice that a block device has grown. Xen does. */
  void reportNewSize(ManagedVolume volume) throws IOException, InterruptedException {
    if (!tools.host().hasProgram(LibvirtDriver.PROGRAM)) {
      return;
    }
    for (String uuid : tools.query(VIRSH.activeUuids())) {
      for (String path : tools.query(VIRSH.xml(uuid).map(GuestDiskSize::plainDisks))) {
        if (volume.isAt(path)) {
          tools.run(VIRSH.resizeDisk(uuid, path, tools.size(path)));
        }
      }
    }
  }

  /** With a format such as qcow2 or LUKS, the guest's disk is not as large as its device. */
  public static List<String> plainDisks(String domainXml) {
    return XmlTree.parse(domainXml).all("devices/disk").stream()
        .filter(disk -> disk.attribute("driver", "type").equals("raw"))
        .filter(disk ->
            Stream.of("encryption", "source/encryption", "source/slices")
                .allMatch(path -> disk.first(path).isEmpty()))
        .flatMap(disk ->
            Stream.of("dev", "file").flatMap(key -> disk.attributes("source", key).stream()))
        .toList();
  }
}
