package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.agents.ParameterValues;
import ha.agents.WrongParameter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The parsed parameters of a {@code filesystem}.
 *
 * @param device a path, {@code UUID=}, {@code LABEL=} or {@code HOST:PATH}
 * @param probe how a monitor checks that the device responds
 * @param recoveryTime the configured value; see {@link #patience}
 */
record FilesystemParameters(
    String device,
    Path directory,
    String type,
    Optional<String> options,
    String probe,
    Duration probeTimeout,
    Optional<Duration> recoveryTime,
    boolean makeDirectory) {
  static final String DIRECTORY = "directory";
  private static final String TYPE = "type";
  private static final String FSTYPE = "fstype";
  private static final Pattern DEVICE =
      Pattern.compile(
          "/.*|(UUID|LABEL|PARTUUID|PARTLABEL)=.+|[^-/:\\s][^/:\\s]*:.+|\\[[^\\]]+\\]:.+|tmpfs");
  private static final Pattern WORD = Pattern.compile("[a-z0-9][a-z0-9_.+-]*");

  /** Types that may be mounted several times, or on several nodes, at the same time. */
  private static final Set<String> SHARED =
      Set.of("ocfs2", "gfs2", "nfs", "nfs4", "cifs", "glusterfs", "ceph", "tmpfs", "lustre");

  /** Types that block all I/O during the recovery of a lost node. */
  private static final Set<String> WAITING = Set.of("ocfs2", "gfs2");

  private static final Duration USUAL_RECOVERY = Duration.ofMinutes(2);

  static final AgentMetadata METADATA = AgentTable.of("filesystem");

  /**
   * Reads a call's parameters.
   *
   * @throws WrongParameter if one is invalid
   */
  static FilesystemParameters of(AgentCall call) {
    ParameterValues values = ParameterValues.of(METADATA, call);
    String device = values.need("device");
    if (!DEVICE.matcher(device).matches()) {
      throw new WrongParameter("parameter 'device': expected /dev/…, UUID=…, LABEL=… or HOST:PATH");
    }
    if (call.parameter(TYPE).isPresent() && call.parameter(FSTYPE).isPresent()) {
      throw new WrongParameter("parameters 'type' and 'fstype' are synonyms; set only one");
    }
    String type = values.text(FSTYPE).orElseGet(() -> values.need(TYPE));
    if (!WORD.matcher(type).matches()) {
      throw new WrongParameter("parameter 'type': expected a file system type, such as ext4");
    }
    return new FilesystemParameters(
        device,
        directory(values.need(DIRECTORY)),
        type,
        values.text("options").filter(text -> !text.isBlank()),
        values.need("probe"),
        values.duration("probe-timeout"),
        values.durationIfGiven("recovery-time"),
        values.flag("make-directory"));
  }

  /** Parses only the directory, for calls whose other parameters may be missing. */
  static Path directory(String text) {
    if (!text.startsWith("/") || text.indexOf('\0') >= 0) {
      throw new WrongParameter("parameter 'directory': expected an absolute path");
    }
    Path directory = Path.of(text).normalize();
    if (directory.getNameCount() == 0) {
      throw new WrongParameter("parameter 'directory': must not be the root directory");
    }
    return directory;
  }

  /** True for a bind mount. As in fstab(5), its type is "none". */
  static boolean isBind(AgentCall call) {
    List<String> options = List.of(call.parameter("options").orElse("").split(","));
    return options.contains("bind") || options.contains("rbind");
  }

  boolean shared() {
    return isShared(type);
  }

  /** True if the type may be mounted several times, or on several nodes, at the same time. */
  static boolean isShared(String type) {
    return SHARED.contains(type);
  }

  /** True if the call's {@code fstype} or {@code type} is a shared type. */
  static boolean isShared(AgentCall call) {
    return isShared(call.parameter(FSTYPE).or(() -> call.parameter(TYPE)).orElse(""));
  }

  /** True if the device is a local block device, unlike {@code //server/share}. */
  boolean onBlockDevice() {
    return (device.startsWith("/") && !device.startsWith("//")) || device.matches("[A-Z]+=.*");
  }

  List<String> optionList() {
    return options.map(o -> List.of(o.split(","))).orElse(List.of());
  }

  boolean wantsReadOnly() {
    return optionList().contains("ro");
  }

  /** How long the file system may be unresponsive before the monitor fails. */
  Duration patience(Mount mount) {
    boolean waitsForNodes = WAITING.contains(mount.type()) || mount.isOnDrbd();
    return recoveryTime.orElse(waitsForNodes ? USUAL_RECOVERY : Duration.ZERO);
  }
}
