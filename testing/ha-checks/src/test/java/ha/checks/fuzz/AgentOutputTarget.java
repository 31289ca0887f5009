package ha.checks.fuzz;

import ha.model.xml.InvalidXmlException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.xml.stream.XMLStreamException;

/** The parsers for the output of agents and of the tools that agents call. */
final class AgentOutputTarget implements FuzzTarget {
  private static final String METADATA =
      """
      <?xml version="1.0"?>
      <resource-agent name="web" version="1.0"><version>1.1</version><shortdesc>Web</shortdesc>
      <parameters><parameter name="port" unique="1" deprecated="1"><longdesc>A port. More.</longdesc>
      <content type="select" default="80"><option value="80"/></content></parameter></parameters>
      <actions><action name="monitor" timeout="20s" interval="10" role="Promoted"/>
      <action name="on" automatic="1"/></actions></resource-agent>
      """;

  private static final String EVENTS =
      """
      exists resource name:r0 role:Primary suspended:no
      exists connection name:r0 peer-node-id:1 conn-name:bob connection:Connected role:Secondary
      exists device name:r0 volume:0 minor:0 disk:UpToDate client:no
      exists peer-device name:r0 peer-node-id:1 conn-name:bob volume:0 peer-disk:UpToDate
      exists -
      """;

  private static final String DRBD_DUMP =
      """
      resource r0 {
        on alice {
          node-id 0;
          disk /dev/vg0/r0;
        }
        fencing resource-only;
        fence-peer /usr/share/ha/drbd/had-fence-peer;
      }
      """;

  private static final String DOMAINS =
      """
      Name ID Mem VCPUs State Time(s) UUID Reason-Code Security Label
      Domain-0 0 1024 2 r----- 12.5 00000000-0000-0000-0000-000000000000 - -
      web 3 512 1 ---ss- 1.0 0a1b2c3d-0000-4000-8000-000000000001 2 -
      """;

  private static final String DOMAIN_CONFIG =
      """
      name = "web" # comment
      memory = 0x200; disk = ['phy:/dev/drbd0,xvda,w', "target=/dev/drbd1"]
      """;

  private static final String SMART =
      """
      {"smartctl":{"messages":[{"string":"x"}]},"smart_status":{"passed":true},
      "scsi_grown_defect_list":1,"ata_smart_attributes":{"table":[
      {"id":5,"name":"Reallocated_Sector_Ct","raw":{"value":2,"string":"2 (0 1)"}}]}}
      """;

  private static final String UPS_VARIABLES =
      """
      BEGIN LIST VAR rack
      VAR rack battery.charge "57.5"
      VAR rack battery.runtime "600"
      VAR rack ups.status "OB DISCHRG"
      END LIST VAR rack
      """;

  /** A parser, a valid input, and the exception with which it may refuse one, if any. */
  private record Parser(
      HiddenMethod method, String seed, Optional<Class<? extends Exception>> refusal) {}

  private final List<Parser> parsers = new ArrayList<>();

  AgentOutputTarget() throws ReflectiveOperationException {
    HiddenMethod events =
        HiddenMethod.of("ha.host.drbd.Events2", "read", String.class, String.class);
    parsers.add(new Parser(events, EVENTS, Optional.of(IllegalArgumentException.class)));
    add("ha.host.drbd.DrbdConf", "read", DRBD_DUMP, Optional.empty());
    add("ha.agents.hardware.SmartReport", "parse", SMART, Optional.empty());
    add("ha.host.xen.DomainList", "read", DOMAINS, Optional.empty());
    add("ha.agents.xen.DomainConfig", "read", DOMAIN_CONFIG, Optional.empty());
    add(
        "ha.agents.libvirt.DomainXml",
        "parse",
        "<domain type='kvm'><name>web</name><memory unit='GiB'>4</memory></domain>",
        Optional.of(InvalidXmlException.class));
    add("ha.agents.libvirt.ManagedDomain", "ofLine", "web - 4096 2", Optional.empty());
    String guest = "ha.vm.host.GuestInspector";
    add(
        "ha.host.libvirt.GuestAddress",
        "parse",
        "{\"return\":[{\"ip-addresses\":[{\"ip-address\":\"::1\"}]}]}",
        Optional.of(IllegalArgumentException.class));
    add(guest, "neighbors", "10.0.0.9 0x1 0x2 52:54:00:ab:00:02 * br0\n", Optional.empty());
    add(
        "ha.host.libvirt.DomainStats",
        "parse",
        "Domain: 'web'\n  cpu.time=25\n  block.0.rd.bytes=1\n",
        Optional.empty());

    add(
        "ha.setup.preflight.InterfacesFile",
        "parse",
        "auto eno1\niface eno1 inet \\\n dhcp\n# note\n\tmtu 9000\n",
        Optional.empty());
    add("ha.agents.ups.UpsReading", "parse", UPS_VARIABLES, Optional.empty());
    add("ha.agents.filesystem.DiskHead", "parse", " 4f 43 46\n 53 00\n", Optional.empty());
    add(
        "ha.agents.filesystem.Mount",
        "parse",
        "36 35 147:0 / /srv/my\\040data rw shared:1 - ext4 /dev/drbd0 rw,noatime",
        Optional.empty());
    add(
        "ha.agents.service.UnitState",
        "parse",
        "LoadState=loaded\nActiveState=active\nAfter=a.service b.target\n",
        Optional.empty());
    add("ha.fencing.agent.FenceAgentMetadata", "read", METADATA, Optional.empty());
    add("ha.agents.ocf.OcfMetadata", "read", METADATA, Optional.of(XMLStreamException.class));
    add(
        "ha.agents.command.ProcessView",
        "parse",
        "12 (a (b) c) S 1 12 12 0 -1 4194560 9 0 0 0 1 2 0 0 20 0 1 0 345 6 7",
        Optional.of(IllegalArgumentException.class));
    add(
        "ha.agents.Words",
        "of",
        "[a, 'b c', \"d\\n\"]",
        Optional.of(IllegalArgumentException.class));
  }

  private void add(
      String type, String name, String seed, Optional<Class<? extends Exception>> refusal)
      throws ReflectiveOperationException {
    parsers.add(new Parser(HiddenMethod.of(type, name, String.class), seed, refusal));
  }

  @Override
  public List<byte[]> seeds() {
    return IntStream.range(0, parsers.size())
        .mapToObj(i -> Tagged.of(i, parsers.get(i).seed()))
        .toList();
  }

  @Override
  public boolean accepts(byte[] input) throws Exception {
    Parser parser = parsers.get(Tagged.tag(input, parsers.size()));
    HiddenMethod method = parser.method();
    String text = Tagged.text(input);
    try {
      boolean takesResource = method.method().getParameterCount() == 2;
      return !Optional.empty().equals(takesResource ? method.call("r0", text) : method.call(text));
    } catch (Exception e) {
      if (parser.refusal().filter(type -> type.isInstance(e)).isPresent()) {
        return false;
      }
      throw e;
    }
  }
}
