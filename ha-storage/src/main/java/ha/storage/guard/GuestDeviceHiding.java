package ha.storage.guard;

import ha.host.lvm.LvmDriver;
import ha.model.system.PrivateFiles;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/** Hides the devices of guests from this host's udev, LVM and initramfs. */
public record GuestDeviceHiding(StorageHost host, Path root) {
  private static final String MDADM_HOOK = "usr/share/initramfs-tools/hooks/mdadm";

  /** The rules that the initramfs got at its last update. */
  private static final String BUILT_WITH = "/var/lib/had/initramfs-rules";

  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);

  /** Runs no program unless the rules change. */
  public void update(GuestDevices devices) throws IOException, InterruptedException {
    OwnerFile rules = OwnerFile.at(root, GuestRules.PATH);
    String text = new GuestRules(devices).text();
    if (devices.isEmpty()) {
      Files.deleteIfExists(rules.path());
    } else if (!text.equals(rules.read())) {
      rules.replace(text);
      if (Files.exists(root.resolve("run/udev/control"))) {
        StorageTools tools = new StorageTools(host);
        tools.run("udevadm", "control", "--reload");
        // The loop devices of running guests get their links.
        tools.run(
            "udevadm",
            "trigger",
            "--action=change",
            "--subsystem-match=block",
            "--sysname-match=loop*");
      }
    }
    if (host.hasProgram(LvmDriver.PROGRAM)) {
      GlobalFilter.at(root).update(devices);
    }
  }

  /**
   * Debian's initramfs activates logical volumes, and its mdadm assembles any RAID member. It would
   * write to a guest's array without replication. The next call retries while a package manager
   * runs.
   */
  public void updateInitramfs(GuestDevices devices) throws IOException, InterruptedException {
    OwnerFile builtWith = OwnerFile.at(root, BUILT_WITH);
    String rules = new GuestRules(devices).bootRules();
    if (Files.notExists(root.resolve(MDADM_HOOK)) || rules.equals(builtWith.read())) {
      return;
    }
    // A kernel update builds the same file, and two builds at once would damage it.
    try (FileChannel dpkg =
            FileChannel.open(
                root.resolve("var/lib/dpkg/lock-frontend"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock lock = dpkg.tryLock()) {
      if (lock != null) {
        new StorageTools(host).run(BUILD_TIMEOUT, List.of("update-initramfs", "-u", "-k", "all"));
        PrivateFiles.replaceForGood(builtWith.path(), rules.getBytes(StandardCharsets.UTF_8));
      }
    }
  }
}
