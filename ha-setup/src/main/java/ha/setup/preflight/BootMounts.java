package ha.setup.preflight;

import ha.model.definition.DeviceName;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds cluster-managed file systems that fstab(5) mounts at boot. */
final class BootMounts {
  private BootMounts() {}

  static List<PreflightIssue> of(FactSource source, List<Primitive> resources) {
    List<MountedFileSystem> managed =
        resources.stream().flatMap(r -> MountedFileSystem.of(r).stream()).toList();
    List<PreflightIssue> found = new ArrayList<>();
    List<String> lines =
        managed.isEmpty()
            ? List.of()
            : source.text("/etc/fstab").map(t -> t.lines().toList()).orElse(List.of());
    for (int i = 0; i < lines.size(); i++) {
      String[] fields = lines.get(i).strip().split("\\s+");
      if (fields.length < 3 || fields[0].startsWith("#")) {
        continue;
      }
      boolean atBoot = fields.length < 4 || !List.of(fields[3].split(",")).contains("noauto");
      int line = i + 1;
      managed.stream()
          .filter(m -> atBoot && same(m, fields[0], fields[1]))
          .findFirst()
          .ifPresent(m -> found.add(mounted(m, line)));
    }
    return found;
  }

  private static boolean same(MountedFileSystem managed, String device, String directory) {
    Optional<DeviceName> disk = managed.disk();
    return directory.equals(managed.directory())
        || (disk.isPresent() && disk.equals(DeviceName.of(device)));
  }

  private static PreflightIssue mounted(MountedFileSystem managed, int line) {
    return PreflightIssue.refuses(
        SetupCode.STARTED_AT_BOOT,
        "line "
            + line
            + " of /etc/fstab mounts "
            + managed.directory()
            + " at boot, but the cluster manages this mount as the resource "
            + managed.resource().id(),
        "sed -i '" + line + "s/^/#/' /etc/fstab && systemctl daemon-reload");
  }
}
