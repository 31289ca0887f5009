package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parameters of {@code xen}. */
final class XenParameters {
  static final String CONFIG = "config";
  static final String DEFINITION = "definition";
  private static final String NAME = "name";
  private static final String HOSTS = "migration-hosts";
  private static final String CHECK_MEMORY = "check-memory";

  /** A name that begins with '-' would be taken for an option. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_.][A-Za-z0-9_.+:-]{0,250}");

  static final AgentMetadata METADATA = AgentTable.of("xen");

  private XenParameters() {}

  /** The name that the domain is to have; needs no configuration. */
  static Optional<String> name(AgentCall call) {
    String name = call.parameter(NAME).orElse(call.resource().base());
    return Optional.of(name).filter(n -> PLAIN.matcher(n).matches());
  }

  /** Where a node takes migrations; empty if it is no plain host name or address. */
  static Optional<String> host(AgentCall call, NodeName node) {
    String host = node.value();
    for (String word : call.parameter(HOSTS).orElse("").split("[,\\s]+", -1)) {
      if (word.startsWith(node + "=")) {
        host = word.substring(node.value().length() + 1);
      }
    }
    return Optional.of(host).filter(h -> PLAIN.matcher(h).matches());
  }

  static boolean checksMemory(AgentCall call) {
    return !"false".equals(call.parameter(CHECK_MEMORY).orElse("true"));
  }

  /** What is wrong with the parameters. */
  static Optional<String> problem(AgentCall call) {
    List<String> problems = new ArrayList<>(METADATA.problems(call.parameters()));
    boolean file = call.parameter(CONFIG).isPresent();
    boolean text = call.parameter(DEFINITION).isPresent();
    if (file == text) {
      problems.add(
          "set either 'config' (an xl configuration file) or 'definition' (the contents of such a"
              + " file)");
    }
    if (name(call).isEmpty()) {
      problems.add("parameter 'name': expected letters, digits and ._+:-, not starting with '-'");
    }
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }
}
