package ha.pacemaker.importing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.ClusterSettings;
import ha.pacemaker.cib.CorosyncConf;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the import of {@code corosync.conf} settings other than addresses. */
class CorosyncSettingsTest {
  private final Notes notes = new Notes();

  @Test
  void aLongTokenIsTheSilenceAfterWhichANodeIsLost() {
    assertThat(taken("totem {\n token: 30000\n}\n").detection()).isEqualTo(Duration.ofSeconds(30));
    assertThat(taken("totem {\n token: 500\n}\n")).isEqualTo(ClusterSettings.named("web"));
    assertThat(taken("")).isEqualTo(ClusterSettings.named("web"));
  }

  @Test
  void theVoteOfAQuorumDeviceIsToldOnce() {
    taken(
        """
        quorum {
          provider: corosync_votequorum
          device {
            model: net
            votes: 1
            net {
              host: 10.0.0.9
              algorithm: ffsplit
            }
          }
        }
        """);

    List<ImportNote> toDo =
        notes.sorted().stream().filter(n -> n.kind() == ImportNote.Kind.TO_DO).toList();
    assertThat(toDo).hasSize(1);
    assertThat(toDo.getFirst().toString()).contains("at 10.0.0.9", "kind: witness");
    assertThat(notes.sorted().toString()).contains("8:7: quorum.device.net.algorithm: ffsplit");
  }

  @Test
  void aWitnessHasAsManyAddressesAsTheNodes() {
    taken(
        """
        nodelist {
          node {
            name: alice
            ring0_addr: 10.0.0.1
            ring1_addr: 10.0.1.1
          }
        }
        quorum {
          device {
            model: net
          }
        }
        """);

    assertThat(notes.sorted().toString())
        .contains("NAME: {links: [ADDRESS, ADDRESS], kind: witness}");
  }

  private ClusterSettings taken(String conf) {
    Optional<CorosyncConf> read = Optional.of(CorosyncConf.read("corosync.conf", conf));
    return new CorosyncSettings(notes, read).take("web");
  }
}
