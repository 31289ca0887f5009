package ha.host.libvirt;

import ha.host.ToolQuery;
import ha.host.ToolText;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The {@code virsh} commands for the live migration of one domain. */
public record LibvirtMigration(LibvirtDriver driver, String uuid) {
  /** The namespace of a metadata element that is set for the duration of a migration. */
  private static final String MARK = "urn:ha:migration";

  private static final Pattern NO_JOB = Pattern.compile("(?m)^Job type: +None");

  /** The mark travels with the domain. It distinguishes our pause from an administrator's. */
  public enum MigrationMark {
    NONE,
    RESUME,
    STAY_PAUSED,
    UNKNOWN
  }

  /** The progress of copying the memory. */
  public record CopyProgress(
      long passes, Optional<Long> totalBytes, Optional<Long> remainingBytes, long sentBytes) {}

  /**
   * The domain arrives paused.
   *
   * @param direct the only address on which the target's QEMU listens for unencrypted memory.
   *     Without it, the memory goes through the libvirt connection.
   * @param xml the definition for the target, if it differs from that of the running domain
   */
  public List<String> start(
      LibvirtDriver target, Optional<InetAddress> direct, Optional<Path> xml) {
    List<String> words =
        new ArrayList<>(
            driver.virsh(
                "migrate", "--live", "--p2p", "--suspend", "--auto-converge", "--abort-on-error"));
    words.addAll(direct.map(LibvirtMigration::directOptions).orElse(List.of("--tunnelled")));
    xml.ifPresent(file -> words.add("--xml=" + file));
    return ToolText.concat(words, uuid, target.uri());
  }

  private static List<String> directOptions(InetAddress target) {
    String address = target.getHostAddress();
    String host = target instanceof Inet6Address ? "[" + address + "]" : address;
    return List.of("--migrateuri=tcp://" + host, "--listen-address=" + address);
  }

  public List<String> abort() {
    return driver.virsh("domjobabort", uuid);
  }

  public ToolQuery<Boolean> hasEnded() {
    return new ToolQuery<>(
        driver.virsh("domjobinfo", uuid), output -> NO_JOB.matcher(output).find());
  }

  public ToolQuery<CopyProgress> progress() {
    return new ToolQuery<>(
        driver.virsh("domjobinfo", "--rawstats", uuid),
        output ->
            new CopyProgress(
                ToolText.number(output, "memory_iteration").orElse(0L),
                ToolText.number(output, "memory_total"),
                ToolText.number(output, "memory_remaining"),
                ToolText.number(output, "memory_processed").orElse(0L)));
  }

  /** The XML with the resolved machine type and CPU model. */
  public ToolQuery<String> xml() {
    return ToolQuery.text(driver.virsh("dumpxml", "--migratable", "--update-cpu", uuid));
  }

  public ToolQuery<Long> maxDowntimeMillis() {
    return number("migrate-getmaxdowntime");
  }

  public List<String> setMaxDowntime(long millis) {
    return driver.virsh("migrate-setmaxdowntime", uuid, Long.toString(millis));
  }

  public ToolQuery<Long> maxMibPerSecond() {
    return number("migrate-getspeed");
  }

  public List<String> setMaxSpeed(long mibPerSecond) {
    return driver.virsh("migrate-setspeed", uuid, Long.toString(mibPerSecond));
  }

  /** Without a mark, virsh 9.0 fails, but virsh 11.3 prints an empty line and succeeds. */
  public ToolQuery<MigrationMark> mark() {
    return new ToolQuery<>(
        metadata(),
        xml ->
            xml.isBlank()
                ? MigrationMark.NONE
                : xml.contains("paused=") ? MigrationMark.STAY_PAUSED : MigrationMark.RESUME);
  }

  public List<String> setMark(boolean paused) {
    return metadata("--key=ha", paused ? "--set=<migration paused='yes'/>" : "--set=<migration/>");
  }

  public List<String> removeMark() {
    return metadata("--remove");
  }

  /** The input for {@link LibvirtDriver#resumeSession}. */
  public String resumeInput() {
    return "resume " + uuid + "; domstate " + uuid + "; quit\n";
  }

  private List<String> metadata(String... options) {
    return ToolText.concat(driver.virsh("metadata", uuid, MARK, "--live"), options);
  }

  private ToolQuery<Long> number(String command) {
    return new ToolQuery<>(driver.virsh(command, uuid), output -> Long.valueOf(output.strip()));
  }
}
