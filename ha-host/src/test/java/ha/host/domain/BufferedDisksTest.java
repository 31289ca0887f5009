package ha.host.domain;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.xml.XmlTree;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BufferedDisksTest {
  private static final String DOMAIN =
      """
      <domain type='kvm'>
        <metadata><ha:migration xmlns:ha='urn:ha:migration'/></metadata>
        <devices>
          <disk><driver cache='none' io='native'/><source file='/ocfs2/a'/></disk>
          <disk><driver cache='directsync' io='io_uring'/><source file='/ocfs2/b'/></disk>
          <disk><driver cache='none' io='native'/><source dev='/dev/drbd100'/></disk>
        </devices>
      </domain>
      """;

  @Test
  void changesOnlyTheGivenFiles() {
    String changed = BufferedDisks.in(DOMAIN, List.of("/ocfs2/a", "/ocfs2/b"));
    XmlTree domain = XmlTree.parse(changed);
    assertThat(domain.attributes("devices/disk/driver", "cache"))
        .containsExactly("writeback", "writethrough", "none");
    assertThat(domain.attributes("devices/disk/driver", "io"))
        .containsExactly("threads", "io_uring", "native");
    assertThat(changed).contains("<ha:migration xmlns:ha='urn:ha:migration'/>");
    assertThat(BufferedDisks.in(DOMAIN, List.of())).isSameAs(DOMAIN);
  }

  @Test
  void changesASingleDevice() {
    String disk = "<disk><driver cache='none' io='native'/><source file='/ocfs2/a'/></disk>";
    assertThat(BufferedDisks.in(disk, List.of("/ocfs2/a")))
        .contains("cache='writeback' io='threads'");
  }
}
