package ha.model.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The description of a backup. It is stored last, so only a complete backup has one.
 *
 * @param format a reader must refuse a number above {@link #DIFFERENTIAL_FORMAT}
 * @param at when the snapshot was taken
 * @param node the node that read the data
 * @param frozen true if the file systems were frozen; otherwise the disks are crash-consistent
 * @param vm the VM's record, which includes its settings
 * @param volume the volume's record, which includes the cloud-init seed and the file system type
 * @param instructions how to restore the files with restic alone
 * @param fullReason why the backup of a VM is not differential, although those are turned on
 */
public record BackupManifest(
    int format,
    String cluster,
    BackupSubject subject,
    Instant at,
    NodeName node,
    boolean frozen,
    Optional<VmRecord> vm,
    Optional<ManagedVolume> volume,
    List<BackupFile> files,
    List<String> instructions,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> fullReason) {
  public static final int FORMAT = 1;

  /** Only a backup with overlays has this format, so that older versions can restore the others. */
  public static final int DIFFERENTIAL_FORMAT = 2;

  /** The name of the manifest in its restic snapshot. */
  public static final String FILE = "manifest.json";

  public BackupManifest {
    files = List.copyOf(files);
    instructions = List.copyOf(instructions);
  }

  /** The manifest with these files, and with the instructions for them. */
  public BackupManifest withFiles(List<BackupFile> stored) {
    List<String> steps = new ArrayList<>();
    steps.add("Set RESTIC_REPOSITORY and RESTIC_PASSWORD_FILE, and run these commands:");
    for (BackupFile file : stored) {
      for (BackupFile part : file.parts().toList()) {
        String snapshot = part.tag().map(tag -> "--tag " + tag + " latest").orElse(part.snapshot());
        steps.add("restic dump %s /%s > %s".formatted(snapshot, part.name(), part.name()));
        steps.add("echo '%s  %s' | sha256sum --check".formatted(part.sha256(), part.name()));
      }
      file.overlay()
          .ifPresent(
              overlay -> steps.add("qemu-img commit -d %1$s && rm %1$s".formatted(overlay.name())));
    }
    steps.add(
        switch (subject.kind()) {
          case VM, RAW_VOLUME -> "Each file is a raw disk image.";
          case VOLUME -> "The file is an image of the file system. Mount it with: mount -o loop";
          case CLUSTER ->
              "The file is a ZIP archive for 'hactl node restore'. It contains secrets.";
        });
    return new BackupManifest(
        format, cluster, subject, at, node, frozen, vm, volume, stored, steps, fullReason);
  }

  /** The files with their overlays. */
  public List<BackupFile> parts() {
    return files.stream().flatMap(BackupFile::parts).toList();
  }

  public boolean hasOverlays() {
    return files.stream().anyMatch(file -> file.overlay().isPresent());
  }

  /** The image of the disk with this number in the managed volume. */
  public Optional<BackupFile> disk(int number) {
    return files.stream().filter(file -> file.disk().equals(Optional.of(number))).findFirst();
  }
}
