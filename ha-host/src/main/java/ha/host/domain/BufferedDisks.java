package ha.host.domain;

import ha.model.xml.XmlTree;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Makes QEMU write to disk files on OCFS2 through the page cache. After a direct write to a
 * preallocated or reflinked extent, OCFS2's fdatasync(2) does not commit the change of that extent,
 * so a crash loses the write (S15). A buffered write has no such gap.
 */
public final class BufferedDisks {
  private BufferedDisks() {}

  /**
   * Changes the disks with these files. The guest sees the same hardware.
   *
   * @param xml a libvirt domain, or one of its devices
   */
  public static String in(String xml, Collection<String> files) {
    if (files.isEmpty()) {
      return xml;
    }
    XmlTree root = XmlTree.parseEditable(xml);
    for (XmlTree disk : root.name().equals("disk") ? List.of(root) : root.all("devices/disk")) {
      if (files.contains(disk.attribute("source", "file"))) {
        for (XmlTree driver : disk.all("driver")) {
          Map<String, String> settings = driver.attributes();
          // With directsync, the guest sees no write cache, and sends no flushes.
          boolean sync = "directsync".equals(settings.get("cache"));
          settings.put("cache", sync ? "writethrough" : "writeback");
          settings.replace("io", "native", "threads");
        }
      }
    }
    return root.xml();
  }
}
