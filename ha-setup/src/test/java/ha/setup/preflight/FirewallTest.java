package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirewallTest {
  private static final String CHAINS =
      """
      table ip nat {
      	chain prerouting {
      		type nat hook prerouting priority dstnat; policy accept;
      	}
      }
      table inet filter {
      	chain input {
      		type filter hook input priority filter; policy drop;
      	}
      	chain forward {
      		type filter hook forward priority filter; policy accept;
      	}
      }
      """;

  private final FakeMachine machine;

  FirewallTest(@TempDir Path root) {
    this.machine = FakeMachine.in(root);
  }

  @Test
  void eachIsOpenedByItsOwnTool() throws IOException {
    assertThat(Firewall.open(machine.source(), 7805)).startsWith("let UDP port 7805 through");

    machine.says("nft list ruleset", CHAINS);
    assertThat(Firewall.open(machine.source(), 7805))
        .startsWith("nft insert rule inet filter input udp dport 7805 accept #");

    machine.file("/etc/ufw/ufw.conf", "# comment\nENABLED=yes\nLOGLEVEL=low\n");
    assertThat(Firewall.open(machine.source(), 7805)).isEqualTo("ufw allow 7805/udp");

    machine.says("firewall-cmd --state", "running\n");
    assertThat(Firewall.open(machine.source(), 7805))
        .isEqualTo("firewall-cmd --permanent --add-port=7805/udp && firewall-cmd --reload");
  }
}
