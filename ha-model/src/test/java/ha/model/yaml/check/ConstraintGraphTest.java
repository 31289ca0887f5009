package ha.model.yaml.check;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests constraints between a VM, its file system and its volume. */
final class ConstraintGraphTest {
  private static final String RESOURCES =
      """
      cluster: {name: two}
      nodes:
        alice: {links: [10.0.0.1, 192.168.9.1], fence: [alice-bmc]}
        bob: {links: [10.0.0.2, 192.168.9.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/alice-bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bob-bmc}
      templates: {machine: {agent: xen}}
      resources:
        disk: {agent: drbd, with: {resource: r0}, promotable: true}
        data: {agent: filesystem, with: {device: /dev/drbd0, directory: /srv, type: ext4}}
        web: {template: machine, with: {config: /srv/web.cfg}}
      tags: {site: [web], storage: [data]}
      constraints:
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "order: [disk.promote, data, web]; together: [web, data, disk.promoted]",
        "order: [disk-clone.promote, storage, machine]; together: [machine, storage];"
            + " together: [storage, disk-clone.promoted]",
        "order: [web.stop, data.stop, disk.demote]; together: [site, data, disk.promoted]",
        "order-sets: [{resources: disk, action: promote}, {resources: [data, web]}];"
            + " together-sets: [{resources: [web, data]}, {resources: disk, role: promoted}]",
      })
  void each(String constraints) {
    assertThat(read(constraints).findings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "order: [disk.promote, data, web]; together: [web, data]",
        "order: [disk, data, web]; together: [web, data, disk.promoted]",
        "order: [disk.promote, data, web]; together: [web, data, disk]",
        "order: [disk.promote, data, web]; together: [web, data]; together: [disk.promoted, data]",
        "order: [disk.promote, data, web]; together: [data, disk.promoted]; together: [data, web]",
        "order: [disk.promote, data, web]; together: [web, disk.promoted]; together: [web, data]",
        "{order: [disk.promote, data, web], kind: optional}; together: [web, data, disk.promoted]",
        "order: [disk.promote, data]; together: [web, data, disk.promoted];"
            + " order-sets: [{resources: [disk, data], require-all: false}, {resources: web}]",
        "order: [disk.promote, data, web]; {together: [web, data, disk.promoted], score: 100}",
      })
  void notEnough(String constraints) {
    assertThat(read(constraints).findings())
        .isNotEmpty()
        .allSatisfy(finding -> assertThat(finding.message()).contains("depends on"));
  }

  private static ReadResult read(String constraints) {
    return new YamlReader()
        .read("tied.yaml", RESOURCES + "  - " + constraints.replace("; ", "\n  - ") + "\n");
  }
}
