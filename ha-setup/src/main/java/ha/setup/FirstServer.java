package ha.setup;

import static java.util.stream.Collectors.joining;

import ha.membership.links.LinksConfig;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.YamlEdit;
import ha.setup.ClusterYaml.YamlChange;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.HostFacts.OwnAddress;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Creates the cluster key, the node's files and the initial configuration on the first server. */
public record FirstServer(SetupQuestions questions, NewNode machine, HostFacts here) {
  /** The initial cluster configuration, in the directory of {@code had.yaml}. */
  public static final String DEFINITIONS = "cluster.yaml";

  private static final String HEADER = "# Created by hactl init.";

  /** Whether the setup asks for this server's BMC. */
  public enum BmcNeed {
    REQUIRED,
    /** A single server is never fenced. */
    OPTIONAL,
    NONE
  }

  /**
   * Asks the questions, with earlier answers as defaults, and writes the files. The configuration
   * is written last, so its presence means that the other files exist.
   */
  public void prepare(BmcNeed need, boolean asksForService) throws SetupFailure {
    Optional<String> before = machine.read(DEFINITIONS);
    String text = before.isPresent() ? before.get() : first();
    if (isGenerated(text)) {
      text = withBmc(before.isPresent() ? again(text) : text, need);
      text = asksForService ? withService(text) : text;
    }
    machine.makeKey();
    if (before.isEmpty() || machine.read("had.yaml").isEmpty()) {
      machine.keep(nodeFile(here.name()));
    }
    machine.keep(new SetupFile(DEFINITIONS, text));
    questions.discardDraft();
  }

  /** Asks for the BMC of a single server that has no fence device yet. */
  public void addBmc(ClusterYaml cluster) throws SetupFailure {
    String text = cluster.read();
    Definitions definitions = NodeAdmission.read(text);
    if (definitions.servers().size() == 1 && FenceMethod.of(definitions, here.name()).isEmpty()) {
      cluster.write(
          new YamlChange(text, withBmc(text, BmcNeed.REQUIRED)), "the BMC of " + here.name());
    }
  }

  private String first() throws SetupFailure {
    String cluster = questions.ask("cluster", "", FirstServer::nameObjection);
    return definitions(cluster, words(askLinks(proposedLinks(), this::linksObjection)));
  }

  private boolean isGenerated(String text) throws SetupFailure {
    Definitions known = NodeAdmission.read(text);
    return known.nodes().containsKey(new NodeName(here.name()))
        && (!NodeYaml.device(known, here.name()).address().isEmpty()
            || (text.startsWith(HEADER) && FenceMethod.of(known, here.name()).isEmpty()));
  }

  /** Changes only the answered values, because the user may have edited the file. */
  private String again(String text) throws SetupFailure {
    Definitions known = NodeAdmission.read(text);
    if (!questions.prepared()) {
      questions.dialogue().say("Previous answers are shown. Press Enter to keep an answer:");
    }
    String name = known.cluster().name();
    String cluster = questions.ask("cluster", name, FirstServer::nameObjection);
    String former =
        String.join(
            ", ", Objects.requireNonNull(known.nodes().get(new NodeName(here.name()))).links());
    String links = askLinks(former, a -> a.equals(former) ? "" : linksObjection(a));
    String changed = text;
    if (!cluster.equals(name)) {
      changed = YamlEdit.replace(changed, List.of("cluster", "name"), YamlEdit.value(cluster));
    }
    return links.equals(former) ? changed : NodeYaml.withLinks(changed, here.name(), words(links));
  }

  /** Without a BMC, fencing is off until the second server joins. */
  private String withBmc(String text, BmcNeed need) throws SetupFailure {
    BmcQuestions bmcQuestions = BmcQuestions.of(questions, machine, here, "");
    Optional<BmcAccess> bmc =
        switch (need) {
          case REQUIRED -> Optional.of(bmcQuestions.ask());
          case OPTIONAL -> bmcQuestions.askOptional();
          case NONE -> Optional.empty();
        };
    if (bmc.isEmpty()) {
      return NodeYaml.withoutBmcs(NodeYaml.withFencing(text, false));
    }
    machine.keep(new SetupFile(secretOf(here.name()), bmc.get().password() + "\n"));
    boolean isNew = NodeYaml.device(NodeAdmission.read(text), here.name()).address().isEmpty();
    String changed = NodeYaml.withBmc(text, here.name(), bmc.get());
    return isNew ? NodeYaml.withFencing(changed, true) : changed;
  }

  private String withService(String text) throws SetupFailure {
    Definitions known = NodeAdmission.read(text);
    FirstService service = FirstService.in(known);
    String section = service.text();
    if (section.isEmpty() && known.resources().isEmpty()) {
      return text + service(service).text();
    }
    return !section.isEmpty() && text.contains(section)
        ? text.replace(section, service(service).text())
        : text;
  }

  private FirstService service(FirstService former) throws SetupFailure {
    String address =
        questions.askOptional("service-address", former.address(), this::addressObjection);
    String units = String.join(", ", former.units());
    return new FirstService(
        address, words(questions.askOptional("service-units", units, this::unitsObjection)));
  }

  private String addressObjection(String answer) {
    String wrong = FirstService.addressObjection(answer);
    if (!wrong.isEmpty() || answer.isEmpty()) {
      return wrong;
    }
    String figures = answer.split("/", 2)[0];
    InetAddress address = InetAddress.ofLiteral(figures);
    return here.addresses().stream().anyMatch(own -> own.neighbours(address))
        ? ""
        : typed(
            "no interface of this server is in the network of "
                + figures
                + "; it has "
                + here.addresses().stream()
                    .filter(own -> !InetAddress.ofLiteral(own.address()).isLinkLocalAddress())
                    .map(own -> own.address() + "/" + own.prefix())
                    .collect(joining(", ")));
  }

  private String unitsObjection(String answer) {
    String wrong = FirstService.unitsObjection(answer);
    return wrong.isEmpty()
        ? words(answer).stream()
            .filter(unit -> !machine.hasUnit(unit))
            .findFirst()
            .map(unit -> typed("there is no systemd unit '" + unit + "' on this server"))
            .orElse("")
        : wrong;
  }

  /** With an answer file this only warns, because a script may add the network or unit later. */
  private String typed(String objection) {
    if (questions.prepared()) {
      questions.dialogue().concern(PreflightIssue.warns(SetupCode.ANSWER_INVALID, objection, ""));
      return "";
    }
    return objection;
  }

  static SetupFile nodeFile(String node) {
    return new SetupFile("had.yaml", "node: " + node + "\n");
  }

  /** The path of a node's BMC password file. */
  static String secretOf(String node) {
    return "secrets/" + node + "-bmc";
  }

  /** The YAML of a node entry. */
  static String node(List<String> links) {
    return "{links: [" + String.join(", ", links) + "]}";
  }

  /** The YAML of a node's fence device. */
  static String device(String name, BmcAccess bmc) {
    return "{agent: ipmi, address: "
        + YamlEdit.value(bmc.address())
        + ", user: "
        + YamlEdit.value(bmc.account())
        + ", password-file: "
        + secretOf(name)
        + "}";
  }

  private String definitions(String cluster, List<String> links) {
    return """
    %s Once the cluster runs, its nodes store the configuration. View it with
    # hactl config show, and change it with hactl apply.
    cluster: {name: %s}
    nodes:
      %s: %s
    """
        .formatted(HEADER, YamlEdit.value(cluster), here.name(), node(links));
  }

  private String askLinks(String proposal, UnaryOperator<String> objection) throws SetupFailure {
    if (!questions.prepared() && here.addresses().size() > 1) {
      questions
          .dialogue()
          .say(
              "Volumes replicate over the last address: list the LAN first and a direct cable"
                  + " last.");
    }
    return questions.ask("links", proposal, objection);
  }

  private String proposedLinks() {
    return here.addresses().stream()
        .filter(address -> address.unfit().isEmpty())
        .map(OwnAddress::address)
        .limit(LinksConfig.MAX_LINKS)
        .collect(joining(", "));
  }

  private static String nameObjection(String name) {
    ReadResult read =
        new YamlReader()
            .lenient()
            .read(
                "",
                "{cluster: {name: " + YamlEdit.value(name) + "}, nodes: {a: {links: [10.0.0.1]}}}");
    return read.error().map(e -> e.message() + "; expected " + e.expected()).orElse("");
  }

  private String linksObjection(String answer) {
    if (words(answer).size() > LinksConfig.MAX_LINKS) {
      return "a node can have at most " + LinksConfig.MAX_LINKS + " links";
    }
    List<String> own = here.addresses().stream().map(OwnAddress::address).toList();
    Optional<String> foreign = words(answer).stream().filter(a -> !own.contains(a)).findFirst();
    return words(answer).isEmpty()
        ? "an address is needed; this server has " + String.join(", ", own)
        : foreign
            .map(a ->
                a + " is not an address of this server; this server has " + String.join(", ", own))
            .orElse("");
  }

  static List<String> words(String answer) {
    return new ArrayList<>(
        Arrays.stream(answer.split("[,\\s]+")).filter(word -> !word.isEmpty()).toList());
  }
}
