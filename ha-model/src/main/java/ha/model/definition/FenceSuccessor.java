package ha.model.definition;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The replacement for an unsupported fence agent. Most such agents are cluster-glue plugins.
 * Parameter names are from the metadata of cluster-glue 1.0.13 and fence-agents 4.17.
 *
 * @param parameters maps old parameter names to new ones; unlisted parameters have no equivalent
 * @param advice additional manual steps, or empty
 */
public record FenceSuccessor(String agent, Map<String, String> parameters, String advice) {
  private static final String OUTLETS =
      "map each node to its outlet with 'host-map: \"NODE:OUTLET;NODE:OUTLET\"'";
  private static final String DISK =
      "stop sbd on each node, add 'watchdog: /dev/watchdog' to each node's had.yaml, and then run:"
          + " hactl fence disk create DEVICE --node NAMES";
  private static final String PARTITIONS =
      "set the parameter 'managed' to the name of the managed system, and map each node to its"
          + " partition with 'host-map: \"NODE:PARTITION;NODE:PARTITION\"'";
  private static final FenceSuccessor REDFISH =
      of(
          "redfish",
          "ip=address ipaddr=address ipport=port username=user login=user password"
              + " passwd=password systems_uri=system systems-uri=system",
          "set 'certificate' to the output of: hactl fence certificate --address ADDRESS");
  private static final FenceSuccessor WATCHDOG =
      of(
          "watchdog",
          "",
          "stop sbd on each node, and add 'watchdog: /dev/watchdog' to each node's" + " had.yaml");

  /** Each parameter is {@code OLD=NEW}, or just the name if it is unchanged. */
  private static FenceSuccessor of(String agent, String parameters, String advice) {
    Map<String, String> names = new TreeMap<>();
    for (String pair : parameters.split(" ")) {
      names.put(pair.replaceFirst("=.*", ""), pair.replaceFirst(".*=", ""));
    }
    return new FenceSuccessor(agent, names, advice);
  }

  /** The replacement for an agent, if it needs one. */
  public static Optional<FenceSuccessor> of(String agent) {
    return Optional.ofNullable(
        switch (agent) {
          case "external/sbd" -> of("disk", "sbd_device=device", DISK);
          case "fence_sbd" -> of("disk", "devices=device", DISK);
          case "fence_watchdog" -> WATCHDOG;
          case "external/ipmi" ->
              of(
                  "ipmi",
                  "ipaddr=address ipport=port userid=user passwd=password priv=privilege",
                  "");
          case "ipmilan" ->
              of("ipmi", "ipaddr=address port login=user password priv=privilege", "");
          case "fence_redfish" -> REDFISH;
          case "external/riloe" ->
              of(
                  "fence_ilo",
                  "ilo_hostname=ip ilo_user=username ilo_password=password"
                      + " ilo_protocol=ribcl_version",
                  "");
          case "external/ibmrsa" ->
              of("fence_rsa", "ipaddr=ip userid=username passwd=password", "");
          case "external/ibmrsa-telnet" -> of("fence_rsa", "ip_address=ip username password", "");
          case "external/drac5" ->
              of(
                  "fence_drac5",
                  "ipaddr=ip userid=username",
                  "set 'ssh: true', and set 'identity-file' to the SSH key that the old agent"
                      + " used");
          case "external/hmchttp" ->
              of("fence_lpar", "hmc_ipaddr=ip user=username password", PARTITIONS);
          case "ibmhmc" -> of("fence_lpar", "ipaddr=ip password", "set username; " + PARTITIONS);
          case "external/rackpdu" -> of("fence_apc_snmp", "pduip=ip community", OUTLETS);
          case "apcmastersnmp" -> of("fence_apc_snmp", "ipaddr=ip port=ipport community", OUTLETS);
          case "apcmaster" -> of("fence_apc", "ipaddr=ip login=username password", OUTLETS);
          case "wti_nps" -> of("fence_wti", "ipaddr=ip password", OUTLETS);
          case "external/libvirt" ->
              of(
                  "fence_virsh",
                  "",
                  "set 'ip', 'username' and 'identity-file' for the host that 'hypervisor_uri'"
                      + " refers to");
          case "external/vcenter" ->
              of(
                  "fence_vmware_soap",
                  "VI_SERVER=ip VI_PORTNUMBER=ipport",
                  "set 'ssl: true', and set the parameters 'username' and 'password-file'");
          case "external/ec2" ->
              of(
                  "fence_aws",
                  "",
                  "set 'region', and map each node to its instance with 'host-map:"
                      + " \"NODE:i-…;NODE:i-…\"'");
          default -> null;
        });
  }
}
