package ha.agents.vm;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterUplinks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parameters that {@code xen} and {@code libvirt} have in common. */
public final class VmParameters {
  public static final String CONFIG = "config";
  public static final String DEFINITION = "definition";
  private static final String NAME = "name";
  public static final String HOSTS = "migration-hosts";
  public static final String MIGRATION_URI = "migration-uri";
  private static final String CHECK_MEMORY = "check-memory";

  /** A name that begins with '-' would be taken for an option. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_.][A-Za-z0-9_.+:-]{0,250}");

  private VmParameters() {}

  /** The expected domain name. Does not read the VM's definition. */
  public static Optional<String> name(AgentCall call) {
    String name = call.parameter(NAME).orElse(call.resource().base());
    return Optional.of(name).filter(n -> PLAIN.matcher(n).matches());
  }

  /** The migration address of a node; empty if it is not a plain host name or address. */
  public static Optional<String> host(AgentCall call, NodeName node, ClusterRecord record) {
    return currentHost(call.parameter(HOSTS), node, record);
  }

  /** Looks up the migration address in a value of the parameter {@link #HOSTS}. */
  public static Optional<String> host(Optional<String> hosts, NodeName node) {
    String host = node.value();
    for (String word : hosts.orElse("").split("[,\\s]+", -1)) {
      if (word.startsWith(node + "=")) {
        host = word.substring(node.value().length() + 1);
      }
    }
    return Optional.of(host).filter(h -> PLAIN.matcher(h).matches());
  }

  /**
   * The address to which a VM migrates now. A node's name usually resolves to its LAN address, so a
   * node without a configured address is reached over another cluster link while an uplink is lost.
   */
  public static Optional<String> currentHost(
      Optional<String> hosts, NodeName node, ClusterRecord record) {
    return host(hosts, node)
        .map(host ->
            host.equals(node.value())
                ? ClusterUplinks.of(record)
                    .on(node)
                    .bypass()
                    .filter(PLAIN.asMatchPredicate())
                    .orElse(host)
                : host);
  }

  /** The URI of the libvirt daemon on {@code host}, from a value of {@link #MIGRATION_URI}. */
  public static String migrationUri(Optional<String> template, String host) {
    return template
        .orElse("qemu+ssh://%n/system?no_tty=1")
        .replace("%n", host.contains(":") ? "[" + host + "]" : host);
  }

  public static boolean checksMemory(AgentCall call) {
    return !"false".equals(call.parameter(CHECK_MEMORY).orElse("true"));
  }

  /** The warning about a VM that was changed outside the cluster. */
  public static String differs(List<String> differences) {
    return "the running VM differs from its definition ("
        + String.join("; ", differences)
        + "); a restart or failover discards the difference, so undo it or add it to the"
        + " definition";
  }

  public static Optional<String> problem(AgentCall call, AgentMetadata metadata) {
    List<String> problems = new ArrayList<>(metadata.problems(call.parameters()));
    boolean file = call.parameter(CONFIG).isPresent();
    boolean text = call.parameter(DEFINITION).isPresent();
    if (file == text) {
      problems.add(
          "set either 'config' (the VM's configuration file) or 'definition' (the contents of such"
              + " a file)");
    }
    if (name(call).isEmpty()) {
      problems.add("parameter 'name': expected letters, digits and ._+:-, not starting with '-'");
    }
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }
}
