package ha.setup;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.yaml.syntax.YamlEdit;
import ha.setup.ClusterYaml.YamlChange;
import ha.setup.preflight.HostComparison;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds a computer that has presented the join code to a running cluster, as its witness. */
public record WitnessAdmission(
    SetupQuestions questions,
    NewNode machine,
    HostFacts here,
    ClusterYaml cluster,
    JoinRequest applicant) {
  private static final Duration PERSON = Duration.ofMinutes(30);
  private static final Duration WORK = Duration.ofMinutes(3);

  /** Asks the user to accept the witness. */
  public boolean welcome() throws SetupFailure {
    JoinConnection connection = applicant.connection();
    connection.say(
        new JoinMessage.Known(NodeAdmission.read(cluster.read()).cluster().name(), here, ""));
    connection.ask(new JoinMessage.BecomeWitness(), JoinMessage.Done.class, PERSON);
    boolean welcome =
        questions.prepared()
            ? questions
                .written("witness")
                .or(() -> questions.written("admit"))
                .equals(Optional.of(name()))
            : questions.yes(
                "witness",
                "Is " + name() + ", from " + applicant.from() + ", allowed to join as the witness?",
                false);
    if (!welcome) {
      connection.say(new JoinMessage.Refused(here.name() + " refused to add this witness", ""));
    }
    return welcome;
  }

  private String name() {
    return applicant.facts().name();
  }

  /** Configures the witness and starts its daemon. */
  public void admit() throws SetupFailure {
    JoinConnection connection = applicant.connection();
    JointCheckRunner checks = new JointCheckRunner(questions, connection);
    String before = cluster.read();
    Definitions definitions = NodeAdmission.read(before);
    List<String> links = links(definitions);
    checks.requireNoRefusal(objection(definitions, links).stream().toList());
    String text =
        definitions.witnesses().isEmpty()
            ? YamlEdit.add(
                before,
                "nodes",
                name(),
                "{links: " + links.stream().map(YamlEdit::value).toList() + ", kind: witness}")
            : before;
    questions.dialogue().say("Configuring " + name());
    connection.ask(new JoinMessage.Keep(files(text)), JoinMessage.Done.class, WORK);
    NodeAdmission.exchangeKeys(cluster, name(), connection);
    // A replacement changes nothing in the configuration, so it needs no quorum.
    if (!text.equals(before)) {
      cluster.write(new YamlChange(before, text), name() + " joins as the witness");
    }
    questions.dialogue().say("Starting the daemon on " + name());
    connection.ask(new JoinMessage.StartDaemon(), JoinMessage.Done.class, WORK);
    checks.well("The daemon runs on " + name());
    connection.say(new JoinMessage.Farewell());
  }

  /** Removes the witness from the configuration, if {@link #admit} got as far as adding it. */
  public void undo() throws SetupFailure {
    String text = cluster.read();
    if (!NodeAdmission.read(text).witnesses().contains(new NodeName(name()))) {
      return;
    }
    try {
      cluster.write(
          new YamlChange(
              text, YamlEdit.of(text).orElseThrow().remove(List.of("nodes", name())).text()),
          name() + " did not join");
    } catch (YamlEdit.UnsafeEdit e) {
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID,
          name() + " did not join",
          "remove it from the nodes: hactl config edit");
    }
  }

  /** The witness sends alerts, but it never gets the password of a fence device. */
  private List<SetupFile> files(String text) throws SetupFailure {
    List<SetupFile> files = new ArrayList<>();
    files.add(
        new SetupFile(
            "key",
            machine
                .read("key")
                .orElseThrow(() ->
                    new SetupFailure(
                        SetupCode.SETUP_FILE_ERROR,
                        "the cluster key is not in the directory of had.yaml",
                        "link it there under the name 'key'"))));
    Definitions definitions = NodeAdmission.read(text);
    List<String> secrets = new ArrayList<>(NodeYaml.secrets(definitions));
    secrets.removeAll(NodeYaml.secrets(definitions.withoutAlerts()));
    for (String secret : secrets) {
      machine.read(secret).ifPresent(content -> files.add(new SetupFile(secret, content)));
    }
    files.add(FirstServer.nodeFile(name()));
    files.add(new SetupFile(FirstServer.DEFINITIONS, text));
    return files;
  }

  /** The witness's addresses for the first links of the servers. */
  private List<String> links(Definitions definitions) {
    NodeDefinition self = definitions.nodes().get(new NodeName(here.name()));
    List<HostComparison.CommonNetwork> common = HostComparison.links(here, applicant.facts());
    List<Optional<String>> shared =
        (self == null ? List.<String>of() : self.links())
            .stream()
                .map(own ->
                    common.stream()
                        .filter(network -> network.here().equals(own))
                        .map(HostComparison.CommonNetwork::there)
                        .findFirst())
                .toList();
    if (shared.stream().allMatch(Optional::isEmpty) && hasAddress(applicant.from())) {
      return List.of(applicant.from()); // It is behind a router.
    }
    return shared.stream().takeWhile(Optional::isPresent).flatMap(Optional::stream).toList();
  }

  private boolean hasAddress(String address) {
    return applicant.facts().addresses().stream().anyMatch(own -> own.address().equals(address));
  }

  private Optional<PreflightIssue> objection(Definitions definitions, List<String> links) {
    NodeDefinition known = definitions.nodes().get(new NodeName(name()));
    if (known != null && known.kind() != NodeDefinition.Kind.WITNESS) {
      return refuse(
          SetupCode.ALREADY_A_NODE,
          name() + " is the name of a server of this cluster",
          "use a third computer with its own host name");
    }
    for (NodeDefinition old : definitions.nodes().values()) {
      if (old.kind() == NodeDefinition.Kind.WITNESS
          && !(old.equals(known) && old.links().stream().allMatch(this::hasAddress))) {
        return refuse(
            SetupCode.JOIN_REFUSED,
            "the cluster already has the witness "
                + old.name()
                + " at "
                + String.join(", ", old.links()),
            "to replace it, give the new witness the same host name and addresses");
      }
    }
    return known == null && links.isEmpty()
        ? refuse(
            SetupCode.NO_COMMON_NETWORK,
            name() + " has no address in the network of the servers' first link",
            "connect the witness to that network, or list the LAN first in the servers' links")
        : Optional.empty();
  }

  private static Optional<PreflightIssue> refuse(SetupCode code, String cause, String remedy) {
    return Optional.of(PreflightIssue.refuses(code, cause, remedy));
  }
}
