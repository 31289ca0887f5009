package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.CronValidator;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class VmStorageResourcesTest {
  @Test
  void findsIndirectDependenciesThroughClones() {
    ReadResult read =
        new YamlReader(CronValidator.SHAPE_ONLY)
            .read(
                "cluster.yaml",
                """
                cluster: {name: test, fencing: false}
                nodes: {alice: {links: [10.0.0.1]}}
                resources:
                  images: {agent: filesystem, clone: true, with: {device: "nas:/a", directory: /srv/a, type: nfs}}
                  other: {agent: filesystem, with: {device: "nas:/b", directory: /srv/b, type: nfs}}
                  helper: {agent: dummy, depends-on: images}
                  web: {agent: xen, with: {config: /etc/xen/web.cfg}, depends-on: helper}
                """);

    assertThat(read.definitions().map(VmStorageResources::of))
        .as("%s", read.findings())
        .contains(Set.of("images"));
  }
}
