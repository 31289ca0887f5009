package ha.cli.setup;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import ha.setup.ClusterYaml;
import ha.setup.Dialogue;
import ha.setup.JoinCodeOwner;
import ha.setup.JoinListener;
import ha.setup.JoinRequest;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.SetupCode;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Shows a join code, and waits until a computer has joined with it. */
record JoinWindow(SetupQuestions questions, HostFacts here, ServerReplacement replacement) {
  private static final Duration OPEN = Duration.ofMinutes(15);

  /** Handles one computer that has presented the code. Returns whether it has joined. */
  interface JoinHandler {
    boolean admit(JoinRequest applicant, JoinCodeOwner codeOwner) throws SetupFailure;
  }

  private Dialogue dialogue() {
    return questions.dialogue();
  }

  /** Listens until a server has joined, and returns its name. */
  Optional<String> await(ClusterYaml cluster, String where, String command, JoinHandler handler)
      throws SetupFailure {
    JoinCodeOwner codeOwner = new JoinCodeOwner();
    try (JoinListener door = open(cluster)) {
      show(where, command, door.code());
      Optional<JoinRequest> applicant = door.next();
      while (applicant.isPresent()) {
        if (admit(handler, applicant.get(), codeOwner)) {
          return Optional.of(applicant.get().facts().name());
        }
        dialogue().say("The code is still valid: run the same command again");
        applicant = door.next();
      }
      throw new SetupFailure(
          SetupCode.JOIN_TIMED_OUT,
          door.guessed() ? "too many wrong codes were tried" : "no server joined in time",
          "to get a new code, run: " + replacement.command());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Other local users can read arguments, so a person pastes the code at a prompt (S12). */
  private void show(String where, String command, String code) {
    String when = " on " + where + " within " + OPEN.toMinutes() + " minutes";
    if (questions.prepared() || !dialogue().canAsk()) {
      dialogue().say("Run this" + when + ":");
      dialogue().command(command + code);
    } else {
      dialogue().say("Run '" + command.strip() + "'" + when + ", and paste this code:");
      dialogue().command(JoinCommand.LABEL + code);
    }
  }

  private boolean admit(JoinHandler handler, JoinRequest applicant, JoinCodeOwner codeOwner) {
    try (applicant) {
      codeOwner.require(applicant);
      return handler.admit(applicant, codeOwner);
    } catch (SetupFailure e) {
      dialogue().concern(e.issue());
      return false;
    }
  }

  private JoinListener open(ClusterYaml cluster) throws SetupFailure {
    Definitions definitions =
        YamlReader.definitionsIn("cluster.yaml", cluster.read())
            .orElseThrow(() ->
                new SetupFailure(
                    SetupCode.SETUP_CONFIG_INVALID,
                    "the configuration has errors",
                    "hactl check /etc/had/cluster.yaml"));
    var own = definitions.nodes().get(new NodeName(here.name()));
    List<InetAddress> addresses =
        own == null ? List.of() : own.links().stream().map(InetAddress::ofLiteral).toList();
    int port =
        questions.written("join-port").map(Integer::parseInt).orElse(definitions.cluster().port());
    try {
      return JoinListener.open(addresses, port, OPEN);
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.JOIN_PORT_IN_USE,
          "cannot listen on TCP port " + port + ": " + e.getMessage(),
          "stop the program that uses the port, or set 'join-port' in an answers file");
    }
  }
}
