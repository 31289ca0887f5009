package ha.host.drbd;

import ha.host.ToolText;
import java.util.List;

/** A command of {@code drbdadm} that needs only a target. */
public enum DrbdAction {
  UP("up"),
  ADJUST("adjust"),
  CHECK_CONFIGURATION("dump"),
  PRIMARY("primary"),
  FORCE_PRIMARY("primary --force"),
  SECONDARY("secondary"),
  CONNECT("connect"),
  CONNECT_AND_DISCARD_DATA("connect --discard-my-data"),
  DISCONNECT("disconnect"),
  FORCE_DISCONNECT("disconnect --force"),
  ATTACH("attach"),
  DETACH("detach"),
  OUTDATE("outdate"),
  RESYNC_MARKED_BLOCKS("invalidate --reset-bitmap=no"),
  RESUME_IO("resume-io"),
  PAUSE_SYNC("pause-sync"),
  RESUME_SYNC("resume-sync"),
  RESIZE("resize"),
  CHECK_RESIZE("check-resize"),
  SKIP_INITIAL_SYNC("new-current-uuid --clear-bitmap"),
  ALLOW_TWO_PRIMARIES("net-options --allow-two-primaries=yes"),
  FORBID_TWO_PRIMARIES("net-options --allow-two-primaries=no");

  private final String words;

  DrbdAction(String words) {
    this.words = words;
  }

  /** The target is a resource, or {@code RESOURCE/VOLUME}. */
  public List<String> on(String target) {
    return ToolText.concat(DrbdDriver.admin(words.split(" ")), target);
  }

  /** For messages, such as "drbdadm primary". */
  public String title() {
    return DrbdDriver.ADMIN + " " + words.split(" ")[0];
  }
}
