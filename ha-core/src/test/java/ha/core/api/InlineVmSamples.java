package ha.core.api;

import ha.agents.DefaultTimeouts;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;

/** Configurations with one VM named web. */
public final class InlineVmSamples {
  public static final String XML =
      """
      <domain type='kvm'><name>web</name><uuid>0b5f6c1e-1111-4222-8333-444455556666</uuid>\
      <memory unit='MiB'>4096</memory><devices>\
      <disk><source dev='/dev/drbd100'/><target dev='vda' bus='virtio'/></disk>\
      <disk><source file='/iso/a.iso'/></disk>\
      <interface type='bridge'><source bridge='br0'/></interface></devices></domain>\
      """;
  public static final String XL =
      "name = 'web'; memory = 4096; disk = ['phy:/dev/drbd100,xvda,w', '/iso/a.iso,,hdc,cdrom'];"
          + " vif = ['bridge=br0']";

  private InlineVmSamples() {}

  public static String yaml(String agent) {
    return """
    cluster: {name: test}
    nodes:
      alice: {links: [127.0.0.1], fence: [pdu]}
      bob: {links: [127.0.0.2], fence: [pdu]}
    fence-devices:
      pdu: {agent: fence_dummy}
    resources:
      web:
        agent: %s
        live-migration: true
        operations: {migrate_to: {on-fail: stay}}
        with: {definition: "%s"}
    """
        .formatted(agent, agent.equals("xen") ? XL : XML);
  }

  public static Definitions read(String yaml) {
    return new DefaultTimeouts()
        .in(new YamlReader().lenient().read("cluster.yaml", yaml).definitions().orElseThrow());
  }
}
