package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.syntax.Findings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A key's format is found wherever the key can be written. */
final class KeyFormatsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          access | 3 | access: {viewer: anna}
          headers | 5 | alerts: {chat: {webhook-file: chat, headers: {A: b}}}
          resync-min-rate | 6 | cluster: {name: a, resync-min-rate: 5}
          resync-max-rate | 6 | cluster: {name: a, options: [{values: {resync-max-rate: 50}}]}
          start-wait | 7 | resources: {a: {agent: xen, with: {config: /a, start-wait: 5s}}}
          on-poweroff | 7 | resources: {g: {group: {a: {agent: libvirt, with: [{values: {on-poweroff: stop}}]}}}}
          freeze | 8 | vms: {a: {disks: {root: {size: 1G}}, freeze: false}}
          backup | 8 | backup: {repository: /mnt/nas}
          restart-grace | 8 | cluster: {name: a, restart-grace: 5s}
          auto-timeout | 8 | fence-devices: {a: {agent: watchdog, auto-timeout: 20s}}
          auto-timeout | 9 | fence-devices: {a: {agent: disk, auto-timeout: 20s}}
          hanging-disk-timeout | 9 | cluster: {name: a, hanging-disk-timeout: 3min}
          smtp | 10 | alerts: {mail: {mail: a@example.org, smtp: relay}}
          """)
  void aKeyIsTooNewOnlyBeforeItsFormat(String key, int format, String section) {
    String yaml =
        section
            + "\nnodes: {alice: {links: [10.0.0.1]}}\n"
            + (section.startsWith("cluster") ? "" : "cluster: {name: a}\n");
    assertThat(YamlReader.newerThan(format - 1, yaml).map(Findings.NewSyntax::text)).contains(key);
    assertThat(YamlReader.newerThan(format, yaml)).isEmpty();
  }
}
