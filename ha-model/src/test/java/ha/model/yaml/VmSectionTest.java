package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.syntax.Finding;
import ha.model.yaml.write.YamlWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class VmSectionTest {
  private static final String CLUSTER =
      "cluster: {name: c}\nnodes: {alice: {links: [127.0.0.1]}, bob: {links: [127.0.0.2]}}\n";

  private static ReadResult read(String text) {
    return new YamlReader().lenient().read("test", CLUSTER + text);
  }

  @Test
  void explainsHowToReuseTheVolumeOfARemovedVm() {
    String yaml =
        """
        resources:
          web-disk: {agent: drbd, with: {resource: web-disk}, promotable: {clone-max: 2}}
        vms:
          web:
            disks: {root: {size: 1G}}
        """;
    assertThat(read(yaml).findings().toString())
        .contains("volume: web-disk")
        .doesNotContain("rename one");
    assertThat(read(yaml + "    volume: web-disk\n").definitions()).isPresent();
  }

  @Test
  void expandsIntoTwoResources() {
    String typed =
        """
        resources: {db: {agent: dummy}}
        vms:
          web:
            disks: {root: {size: 1G}}
            depends-on: db
            prefers: {bob: 5}
            priority: 3
            with: {hang-timeout: 1min}
            operations: {migrate_to: {timeout: 1h}}
        constraints: [{apart: [web-disk, db], score: 1}]
        """;
    String plain =
        """
        resources:
          db: {agent: dummy}
          web-disk:
            agent: drbd
            with: {resource: web-disk}
            promotable: {clone-max: 2, notify: true, promote-for-migration: true}
          web:
            agent: libvirt
            depends-on: [web-disk, db]
            prefers: {bob: 5}
            priority: 3
            live-migration: true
            with: {hang-timeout: 1min, name: web}
            operations: {migrate_to: {on-fail: stay, timeout: 1h}, start: {timeout: 3min}}
        constraints: [{apart: [web-disk, db], score: 1}]
        """;
    assertThat(YamlWriter.write(read(typed).definitions().orElseThrow()))
        .isEqualTo(
            YamlWriter.write(read(plain).definitions().orElseThrow())
                .replace("name: web", "vm: web"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          priority: 1                              | resources: {stickiness: 1}    | true
          operations: {start: {on-fail: restart}}  | operations: {on-fail: restart} | true
          operations: {start: {timeout: 7min}}     | resources: {stickiness: 1}    | false
          priority: 1                              | operations: {timeout: 7min}   | false
          """)
  void aConfiguredStartTimeoutReplacesTheDefault(String own, String defaults, boolean expected) {
    String yaml =
        "vms: {web: {disks: {root: {size: 1G}}, %s}}\ndefaults: {%s}".formatted(own, defaults);
    String written = YamlWriter.write(read(yaml).definitions().orElseThrow());
    assertThat(written.contains("timeout: 3min")).as(written).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          memory: 4096                              | memory is '4096'
          memory: 32M                               | at least 64M
          ram: 4G                                   | write memory
          memroy: 4G                                | write memory
          hypervisor: vmware                        | one of kvm, xen, qemu
          clone: true                               | unknown key 'clone'
          iso: /srv/a,b.iso                         | an absolute path of letters
          disks: {}                                 | at least one disk
          disks: [root]                             | a mapping
          disks: {root: {}}                         | has no size
          disks: {a.b: {size: 1G}}                  | not a valid name for a disk
          disks: {root: {image: /a.img}}            | the key 'format'
          networks: {lan: {bridge: b, tag: 20}}     | write vlan
          networks: {lan: {}}                       | required key 'bridge'
          networks: {a: {bridge: b, mac: 01:00:00:00:00:01}} | unicast
          storage: {nodes: [alice, alice]}          | two different nodes
          storage: {nodes: [alice, carol]}          | node 'carol' is not defined
          volume: missing                           | is not defined
          cloud-init: {gateway: 10.0.0.1}           | needs the key 'address'
          cloud-init: {dns: [10.1]}                 | an IP address
          cloud-init: {ssh-keys: SECRET}            | not a public key
          raw: vncpasswd = "SECRET"                 | contains a password
          with: {name: other}                       | cannot be set
          stickiness: much                          | stickiness is 'much'
          """)
  void reportsOneErrorOnItsLine(String line, String message) {
    String rest = line.startsWith("disks") ? "" : "\n    disks: {root: {size: 1G}}";
    assertThat(read("vms:\n  web:\n    " + line + rest).findings())
        .filteredOn(finding -> finding.severity() == Finding.Severity.ERROR)
        .singleElement()
        .satisfies(error -> {
          assertThat(error.position().line()).isEqualTo(5);
          assertThat(error.toString()).contains(message).doesNotContain("SECRET");
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "web: {agent: dummy}",
        "web-disk: {agent: dummy}",
        "copy: {agent: libvirt, with: {vm: web}}"
      })
  void noOtherResourceCanTakeTheNamesOrTheRecord(String resource) {
    assertThat(
            read("vms: {web: {disks: {root: {size: 1G}}}}\nresources: {" + resource + "}")
                .definitions())
        .isEmpty();
  }
}
