package ha.agents.drbd;

import static ha.agents.drbd.DiskCommands.showsOnlyReadErrors;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DiskCommandsTest {
  private static final String ATTACH = "block drbd100: disk( Diskless -> Attaching )\n";
  private static final String DETACH = "block drbd100: disk( UpToDate -> Failed )\n";
  private static final String RESYNC_READ = "block drbd100: read: error=10 s=2000s\n";
  private static final String READ = "block drbd100: local READ IO error sector 2000+8 on dm-0\n";
  private static final String WRITE = "block drbd100: local WRITE IO error sector 2000+8 on dm-0\n";

  @Test
  void acceptsReadErrorsSinceTheLastAttach() {
    assertThat(showsOnlyReadErrors(WRITE + ATTACH + READ + DETACH, 100)).isTrue();
    assertThat(showsOnlyReadErrors(RESYNC_READ + DETACH, 100)).isTrue();
    assertThat(showsOnlyReadErrors(ATTACH + READ + WRITE + DETACH, 100)).isFalse();
  }

  @Test
  void anErrorThatTheRateLimitHidMayHaveBeenAWrite() {
    assertThat(showsOnlyReadErrors(RESYNC_READ + ATTACH + DETACH, 100)).isFalse();
    assertThat(showsOnlyReadErrors(ATTACH + READ + DETACH, 101)).isFalse();
  }
}
