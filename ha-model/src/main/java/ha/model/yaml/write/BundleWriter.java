package ha.model.yaml.write;

import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Container;
import ha.model.definition.ResourceDefinition.Mount;
import ha.model.definition.ResourceDefinition.Network;
import ha.model.definition.ResourceDefinition.Port;
import ha.model.yaml.read.BundleReader;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes bundles. */
final class BundleWriter {
  private BundleWriter() {}

  static Map<String, Object> bundle(Bundle bundle) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put(BundleReader.CONTAINERS, containers(bundle));
    for (ResourceDefinition child : bundle.parts()) {
      map.put(BundleReader.RUN, Map.of(child.id().value(), ResourceWriter.resource(child)));
    }
    ResourceWriter.options(map, bundle.options(), bundle.id().value());
    return map;
  }

  private static Map<String, Object> containers(Bundle bundle) {
    Container container = bundle.container();
    MappingWriter written =
        new MappingWriter("containers")
            .put("runtime", container.runtime())
            .put("image", container.image())
            .put("replicas", container.replicas())
            .put("replicas-per-host", container.replicasPerHost())
            .put("promoted-max", container.promotedMax())
            .put("network", container.network())
            .put("arguments", container.options())
            .put("command", container.runCommand());
    bundle.network().ifPresent(network -> network(written, network));
    return written.put("mounts", bundle.storage().stream().map(BundleWriter::mount).toList()).map();
  }

  private static void network(MappingWriter written, Network network) {
    int before = written.map().size();
    written
        .put("first-address", network.rangeStart())
        .put("netmask", network.netmask())
        .put("interface", network.hostInterface())
        .put("control-port", network.controlPort())
        .put("ports", network.ports().stream().map(BundleWriter::port).toList());
    // If no other network key is written, this one shows that the bundle has a network.
    if (!network.addHosts() || written.map().size() == before) {
      written.put("add-hosts", network.addHosts());
    }
  }

  private static String port(Port port) {
    return port.host().equals(port.container())
        ? port.host()
        : port.host() + ":" + port.container();
  }

  private static Map<String, Object> mount(Mount mount) {
    return new MappingWriter("mount")
        .put(mount.ownForEach() ? "own" : "from", mount.source())
        .put("to", mount.target())
        .put("options", mount.options())
        .map();
  }
}
