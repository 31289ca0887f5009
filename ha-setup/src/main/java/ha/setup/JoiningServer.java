package ha.setup;

import ha.membership.links.KnownKeys;
import ha.model.yaml.YamlReader;
import ha.setup.JoinMessage.AskBmc;
import ha.setup.JoinMessage.AskTime;
import ha.setup.JoinMessage.BmcTold;
import ha.setup.JoinMessage.Done;
import ha.setup.JoinMessage.Farewell;
import ha.setup.JoinMessage.Keep;
import ha.setup.JoinMessage.LinksHeard;
import ha.setup.JoinMessage.ListenOnLinks;
import ha.setup.JoinMessage.Listening;
import ha.setup.JoinMessage.LookForManagers;
import ha.setup.JoinMessage.Refused;
import ha.setup.JoinMessage.SendOnLinks;
import ha.setup.JoinMessage.Show;
import ha.setup.JoinMessage.StartDaemon;
import ha.setup.JoinMessage.TimeTold;
import ha.setup.JoinMessage.TryBmc;
import ha.setup.preflight.CpuSupport;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Joins a cluster with a join code, and executes the requests of the listening server. */
public final class JoiningServer {
  /** The timeout for a message that needs user input on the other server. */
  private static final Duration PERSON = Duration.ofMinutes(30);

  private static final Duration ON_LINKS = Duration.ofSeconds(5);

  private final SetupQuestions questions;
  private final Dialogue dialogue;
  private final NewNode machine;
  private final HostFacts here;
  private final InstantSource clock;

  /** {@code here} has the facts of the local {@code machine}. */
  public JoiningServer(
      SetupQuestions questions, NewNode machine, HostFacts here, InstantSource clock) {
    this.questions = questions;
    this.dialogue = questions.dialogue();
    this.machine = machine;
    this.here = here;
    this.clock = clock;
  }

  /** Becomes a node; its daemon runs when this returns. */
  public void join(String code) throws SetupFailure {
    JoinClient client = knock(code, false);
    try (JoinConnection connection = client.connection();
        ReceivedFiles received = new ReceivedFiles(machine, dialogue)) {
      String host = client.host().facts().name();
      dialogue.well(host + " created this code for the cluster " + client.host().cluster());
      if (client.host().vms().isPresent()) {
        Optional<JoinMessage.FurtherServer> further = client.host().further();
        machine.prepareForVms(
            questions,
            further.map(JoinMessage.FurtherServer::number).orElse(2),
            further.filter(place -> place.links() == 1).isPresent());
      } else {
        machine.survey().adviceToLoadSoftdog().ifPresent(dialogue::concern);
        machine.vmReadiness().forEach(dialogue::say);
      }
      BmcQuestions bmc = BmcQuestions.of(questions, machine, here, client.host().account());
      BmcAccess told =
          client.host().withoutBmc().isPresent() ? new BmcAccess("", "", "") : bmc.ask();
      dialogue.say(
          host
              + " is asking whether this server may join. Confirm the request in that server's"
              + " terminal");
      JoinMessage wanted = connection.hear(PERSON);
      while (!(wanted instanceof Farewell)) {
        if (wanted instanceof AskBmc(String complaint) && !complaint.isEmpty()) {
          told = askAgain(bmc, complaint, host, connection);
        }
        if (wanted instanceof AskBmc) {
          connection.say(new BmcTold(told));
        } else {
          answer(wanted, connection, received);
        }
        wanted = connection.hear(PERSON);
      }
    }
  }

  /** Becomes the witness; its daemon runs when this returns. */
  public void joinAsWitness(String code) throws SetupFailure {
    JoinClient client = knock(code, true);
    try (JoinConnection connection = client.connection();
        ReceivedFiles received = new ReceivedFiles(machine, dialogue)) {
      String host = client.host().facts().name();
      dialogue.well(host + " created this code for the cluster " + client.host().cluster());
      dialogue.say("Waiting until " + host + " accepts this witness");
      JoinMessage first = connection.hear(PERSON);
      if (first instanceof Refused(String why, String remedy)) {
        throw new SetupFailure(SetupCode.JOIN_REFUSED, why, remedy);
      }
      if (!(first instanceof JoinMessage.BecomeWitness)) {
        throw refuse(
            connection, host + " cannot add a witness", "install the same version on both hosts");
      }
      JoinMessage wanted = connection.ask(new Done(List.of()), JoinMessage.class, PERSON);
      while (!(wanted instanceof Farewell)) {
        answer(wanted, connection, received);
        wanted = connection.hear(PERSON);
      }
    }
  }

  private static SetupFailure refuse(JoinConnection connection, String why, String remedy)
      throws SetupFailure {
    connection.say(new Refused(why, remedy));
    return new SetupFailure(SetupCode.JOIN_REFUSED, why, remedy);
  }

  private JoinClient knock(String code, boolean witness) throws SetupFailure {
    requireWellFormed(code);
    return JoinClient.knock(code, here, witness);
  }

  /** Fails if the code is incomplete or mistyped. It does not contact the other server. */
  public static void requireWellFormed(String code) throws SetupFailure {
    try {
      var _ = JoinCode.parse(code);
    } catch (IllegalArgumentException e) {
      throw new SetupFailure(
          SetupCode.JOIN_CODE_INVALID,
          String.valueOf(e.getMessage()),
          "copy the whole line that hactl init has shown");
    }
  }

  private BmcAccess askAgain(
      BmcQuestions bmc, String complaint, String host, JoinConnection connection)
      throws SetupFailure {
    if (questions.prepared()) {
      connection.say(new Refused(complaint, "correct the answers on " + here.name()));
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID, complaint, "correct the answers, and repeat the command");
    }
    dialogue.concern(
        PreflightIssue.refuses(SetupCode.ANSWER_INVALID, host + " reports: " + complaint, ""));
    return bmc.ask();
  }

  private void answer(JoinMessage wanted, JoinConnection connection, ReceivedFiles received)
      throws SetupFailure {
    switch (wanted) {
      case JoinMessage.BecomeWitness _ ->
          throw refuse(connection, "this code is for a witness", "run: hactl join --witness");
      case AskTime _ -> connection.say(new TimeTold(clock.instant()));
      case JoinMessage.AskCpu ask ->
          connection.say(new JoinMessage.CpuTold(CpuSupport.here(ask.hypervisor(), ask.models())));
      case ListenOnLinks listen -> tryLinks(listen, connection);
      case Keep(List<SetupFile> files) -> {
        for (SetupFile file : files) {
          received.keep(file);
        }
        connection.say(new Done(List.of()));
      }
      case TryBmc trial -> connection.say(new Done(machine.tryBmc(trial)));
      case JoinMessage.AskCertificate(String address, int port) ->
          connection.say(new JoinMessage.CertificateRead(machine.bmcCertificate(address, port)));
      case LookForManagers(String text) ->
          connection.say(
              new Done(
                  YamlReader.definitionsIn("the configuration", text)
                      .map(machine::managers)
                      .orElse(List.of())));
      case JoinMessage.AskKey(KnownKeys known) ->
          connection.say(new JoinMessage.KeyTold(machine.introduce(known).text()));
      case StartDaemon _ -> {
        received.commit();
        machine
            .findOldReplicas(group ->
                dialogue.well("Added the volume group " + group + " to LVM's devices file"))
            .ifPresent(dialogue::concern);
        machine.startDaemon();
        connection.say(new Done(List.of()));
      }
      case Show(String well, var concern) ->
          concern.ifPresentOrElse(dialogue::concern, () -> dialogue.well(well));
      case Refused(String why, String remedy) ->
          throw new SetupFailure(SetupCode.JOIN_REFUSED, why, remedy);
      default -> throw JoinConnection.otherVersion();
    }
  }

  private void tryLinks(ListenOnLinks listen, JoinConnection connection) throws SetupFailure {
    try (NewNode.Links links =
        machine.listen(here.name(), listen.own(), listen.port(), listen.token())) {
      connection.ask(new Listening(), SendOnLinks.class, ON_LINKS);
      connection.say(new LinksHeard(links.run(listen.peers(), ON_LINKS)));
    }
  }
}
