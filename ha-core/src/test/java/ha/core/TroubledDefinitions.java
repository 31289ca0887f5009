package ha.core;

import ha.model.yaml.YamlReader;
import java.util.LinkedHashMap;
import java.util.Map;

/** An inconsistent configuration and its findings. */
final class TroubledDefinitions {
  private static final String TEXT =
      """
      cluster: {name: example}
      nodes:
        alice: {links: [10.0.0.1, 192.168.9.1], fence: [alice-power]}
        bob: {links: [192.168.9.2, 10.0.0.2], fence: [bob-bmc]}
      fence-devices:
        alice-power: {agent: fence_xvm, port: alice}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bob-bmc}
      resources:
        disk: {agent: drbd, with: {resource: r0}, promotable: true}
        mirror: {agent: drbd, with: {resource: r1}}
        data: {agent: filesystem, with: {device: /dev/drbd/by-res/r0/0, directory: /srv, type: ext4}}
        copy: {agent: filesystem, with: {device: /dev/drbd/by-res/r0/0, directory: /copy, type: ext4}}
        web: {agent: xen, with: {config: /srv/web.cfg}}
        site: {group: {server: {agent: process, with: {command: /opt/run}}, \
      files: {agent: filesystem, with: {device: /dev/sdb1, directory: /opt}}}}
        address: {agent: ip, with: {address: 10.0.0.1}}
        public: {agent: ip, with: {address: 10.0.0.50}, clone: true}
        old: {agent: filesystem, with: {device: /dev/disk/by-id/wwn-1, directory: /old, type: xfs}}
        new: {agent: filesystem, with: {device: /dev/disk/by-id/wwn-2, directory: /old, type: xfs}}
        page: {agent: process, with: {command: /copy/run}}
        cache: {agent: process, with: {command: /bin/cache}, clone: true}
        shop: {agent: process, with: {command: /bin/shop}, clone: true}
        net: {agent: ping, with: {hosts: 10.0.0.254}, clone: true}
      constraints:
        - order: [disk.promote, copy, page]
        - together: [copy, page]
        - together: [data, disk]
        - together: [copy, disk.promoted]
        - order: [cache, shop]
        - {location: web, rule: {attribute: pingd, less: 1}, score: never}
      """;

  private TroubledDefinitions() {}

  /** The findings with their suggested fixes. */
  static Map<String, String> said() {
    Map<String, String> said = new LinkedHashMap<>();
    new YamlReader()
        .read("example.yaml", TEXT)
        .findings()
        .forEach(finding -> said.put(finding.toString().strip(), ""));
    return said;
  }
}
