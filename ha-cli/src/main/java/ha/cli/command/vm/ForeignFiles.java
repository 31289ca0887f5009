package ha.cli.command.vm;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Advice for files that people have from other products, but that are neither an OVA nor an image.
 */
final class ForeignFiles {
  private static final Map<String, String> ADVICE =
      Map.of(
          "vmx",
              "this is the configuration of a VMware VM; export the VM as an OVA, or run: hactl vm"
                  + " create NAME --image NAME-flat.vmdk --format raw --no-cloud-init",
          "xml",
              "this may be the definition of a libvirt VM, such as one from hactl vm export; use"
                  + " its disks with hactl vm create --image",
          "vma",
              "this is a Proxmox backup; on Proxmox, decompress it and run 'vma extract FILE"
                  + " DIRECTORY', and then use its raw disks with hactl vm create --image",
          "xva",
              "this is an export of XCP-ng or XenServer; export the VM as an OVA, or its disks"
                  + " with: xe vdi-export format=vhd",
          "vmcx",
              "this is the configuration of a Hyper-V VM; run: hactl vm create NAME --image"
                  + " DISK.vhdx --no-cloud-init",
          "avhdx",
              "this is a Hyper-V checkpoint; delete the VM's checkpoints, wait for the merge, and"
                  + " use the .vhdx file");

  private ForeignFiles() {}

  static Optional<String> advice(Path file) {
    return Optional.ofNullable(ADVICE.get(extension(file)));
  }

  static String extension(Path file) {
    return file.toString()
        .toLowerCase(Locale.ROOT)
        .replaceFirst("\\.(gz|lzo|zst)$", "")
        .replaceFirst("(?s).*\\.", "");
  }
}
