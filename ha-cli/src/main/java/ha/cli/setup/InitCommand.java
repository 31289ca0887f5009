package ha.cli.setup;

import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import ha.setup.ClusterYaml;
import ha.setup.FirstServer;
import ha.setup.JoinCodeOwner;
import ha.setup.JoinListener;
import ha.setup.JoinRequest;
import ha.setup.NasTieBreaker;
import ha.setup.NewNode;
import ha.setup.NodeAdmission;
import ha.setup.SecondVote;
import ha.setup.SetupFailure;
import ha.setup.SetupFile;
import ha.setup.SetupQuestions;
import ha.setup.WitnessAdmission;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hactl init}. */
@Command(
    name = "init",
    description = {
      "Create a cluster on this server and wait for the second server to join. On a node of a"
          + " running cluster, this command adds or replaces a server, or adds a tie-breaker"
          + " (--witness, --nas).",
      "Asks for the settings that it cannot detect, and shows the command to run on the other"
          + " server.",
      "If it is interrupted, run it again. Completed steps are kept."
    })
public final class InitCommand implements Callable<Integer> {
  private static final Duration OPEN = Duration.ofMinutes(15);

  private final Context context;
  private final TerminalDialogue dialogue;
  private JoinCodeOwner codeOwner = new JoinCodeOwner();

  @Mixin private final SetupOptions options = new SetupOptions();
  @Mixin private final ServerReplacement replacement = new ServerReplacement();

  @Option(
      names = "--single",
      description =
          "Start the cluster with only this server. To add the second one, run hactl init again.")
  private boolean single;

  @Option(
      names = "--witness",
      description =
          "Add a small third computer as the witness, and set up watchdog fencing. A server that"
              + " loses power then fails over automatically. In a new cluster, the second server"
              + " joins first.")
  private boolean witness;

  @Option(
      names = "--nas",
      paramLabel = "HOST:/PATH",
      description =
          "Use an NFS share as the tie-breaker instead of a witness, and set up watchdog fencing."
              + " In a new cluster, the second server joins first.")
  private @Nullable String nas;

  /** Handles one computer that has presented the code. Returns whether it has joined. */
  private interface JoinHandler {
    boolean admit(JoinRequest applicant) throws SetupFailure;
  }

  public InitCommand(Context context) {
    this.context = context;
    this.dialogue = new TerminalDialogue(context);
  }

  @Override
  public Integer call() throws SetupFailure {
    NewNode machine = options.machine();
    SetupQuestions questions = options.questions("hactl init", dialogue);
    Optional<ClusterYaml> running = RunningCluster.here(context);
    witness |= questions.written("witness").isPresent();
    if (nas != null && (single || witness)) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "--nas needs two servers and no witness",
          single ? "omit --single, or add the NAS later" : "choose either the NAS or the witness");
    }
    NasTieBreaker share = nas == null ? null : NasTieBreaker.on(nas);
    boolean tieBreaker = witness || share != null;
    HostFacts here = SetupOptions.look(machine, dialogue, tieBreaker);
    ClusterYaml cluster = running.isPresent() ? running.get() : clusterText(machine, here);
    if (single && witness) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "a witness needs two servers",
          "omit --single, or add the witness later");
    }
    if (!replacement.prepare(context, running.isPresent() && !single && !tieBreaker)) {
      return ExitCode.FAILED;
    }
    if (single) {
      return startAlone(new FirstServer(questions, machine, here), cluster);
    }
    boolean needsServer =
        !tieBreaker || !cluster.inForce() || new Session(context).definitions().nodes().size() < 2;
    int result = needsServer ? addServer(questions, machine, here, cluster) : ExitCode.OK;
    if (share != null && result == ExitCode.OK) {
      new TieBreakerSetup(context, dialogue, new RunningCluster(context, new Session(context)))
          .useNas(share);
    }
    return witness && result == ExitCode.OK ? addWitness(questions, machine, here) : result;
  }

  private int addWitness(SetupQuestions questions, NewNode machine, HostFacts here)
      throws SetupFailure {
    Session session = new Session(context);
    ClusterYaml cluster = new RunningCluster(context, session);
    TieBreakerSetup completion = new TieBreakerSetup(context, dialogue, cluster);
    completion.warnAboutLinks();
    if (!TieBreakerSetup.hasOnlineWitness(session.status())) {
      Optional<String> joined =
          letIn(
              open(questions, here, cluster),
              "the witness",
              "hactl join --witness ",
              applicant -> {
                WitnessAdmission admission =
                    new WitnessAdmission(questions, machine, here, cluster, applicant);
                if (!admission.welcome()) {
                  return false;
                }
                codeOwner.bindTo(applicant);
                completion.admit(admission);
                return true;
              });
      if (joined.isEmpty()) {
        return ExitCode.FAILED;
      }
    }
    completion.armWatchdogs();
    return ExitCode.OK;
  }

  private int addServer(
      SetupQuestions questions, NewNode machine, HostFacts here, ClusterYaml cluster)
      throws SetupFailure {
    boolean wasAlone = cluster.inForce() && new Session(context).definitions().nodes().size() == 1;
    Optional<String> joined =
        cluster.inForce() ? replacement.joined(new Session(context)) : Optional.empty();
    if (joined.isEmpty()) {
      prepareJoin(new FirstServer(questions, machine, here), cluster);
      joined =
          letIn(
              open(questions, here, cluster),
              "the other server",
              "hactl join ",
              applicant -> admitServer(questions, machine, here, cluster, applicant));
    }
    if (joined.isEmpty()) {
      return ExitCode.FAILED;
    }
    SetupCheck check = new SetupCheck(context, questions);
    check.awaitWhole();
    if (wasAlone || replacement.mustGrantVote(joined.get())) {
      cluster.write(
          new SecondVote(joined.get()).grantedIn(cluster.read()), joined.get() + " gets its vote");
    }
    if (cluster.inForce()) {
      String name = joined.get();
      machine.read("secrets/" + name + "-bmc").ifPresent(secret -> check.tellOthers(name, secret));
      int code = replacement.replicate(context, dialogue, joined.get());
      if (code != ExitCode.OK) {
        return code;
      }
    }
    return check.of(here.name(), joined.get());
  }

  private void prepareJoin(FirstServer server, ClusterYaml cluster) throws SetupFailure {
    if (!cluster.inForce()) {
      server.prepare();
      return;
    }
    Session session = new Session(context);
    dialogue.say(
        replacement
            .server(session)
            .map(old -> "The server that joins replaces " + old + ", and can have any name")
            .orElseGet(() ->
                RunningCluster.letsIn(
                    session.definitions().nodes().keySet(),
                    RunningCluster.away(session.status()))));
  }

  private int startAlone(FirstServer server, ClusterYaml cluster) throws SetupFailure {
    if (cluster.inForce()) {
      throw new SetupFailure(
          SetupCode.ALREADY_A_NODE,
          server.here().name() + " is already a cluster node",
          "to add a server, run: hactl init");
    }
    server.prepare();
    server.machine().startDaemon();
    new SetupCheck(context, server.questions()).awaitWhole();
    dialogue.say(
        "With one server, nothing can fail over. To add the second server, run 'hactl init' here,"
            + " and then 'hactl volume replicate'.");
    return ExitCode.OK;
  }

  private ClusterYaml clusterText(NewNode machine, HostFacts here) throws SetupFailure {
    if (here.former().ledger()) {
      throw new SetupFailure(
          SetupCode.ALREADY_A_NODE,
          here.name() + " is already a cluster node, but the daemon is not running",
          "systemctl start had");
    }
    return new ClusterYaml() {
      @Override
      public String read() throws SetupFailure {
        return machine.read(FirstServer.DEFINITIONS).orElse("");
      }

      @Override
      public void write(String text, String why) throws SetupFailure {
        machine.keep(new SetupFile(FirstServer.DEFINITIONS, text));
      }

      @Override
      public List<PreflightIssue> against(String node) {
        return List.of();
      }

      @Override
      public boolean inForce() {
        return false;
      }
    };
  }

  /** Listens until a server has joined, and returns its name. */
  private Optional<String> letIn(
      JoinListener door, String where, String command, JoinHandler handler) throws SetupFailure {
    codeOwner = new JoinCodeOwner();
    try (door) {
      dialogue.say("Type this on " + where + ", within " + OPEN.toMinutes() + " minutes:");
      dialogue.command(command + door.code());
      dialogue.say(
          "If that server has other users, omit the code from the command and paste the code at the"
              + " prompt.");
      Optional<JoinRequest> applicant = door.next();
      while (applicant.isPresent()) {
        if (letIn(handler, applicant.get())) {
          return Optional.of(applicant.get().facts().name());
        }
        dialogue.say("The code is still valid: run the same command again");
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

  private boolean admitServer(
      SetupQuestions questions,
      NewNode machine,
      HostFacts here,
      ClusterYaml cluster,
      JoinRequest applicant)
      throws SetupFailure {
    NodeAdmission admission =
        new NodeAdmission(
            questions,
            machine,
            here,
            replacement.viewFor(applicant.facts().name(), cluster, dialogue),
            context.surroundings().clock(),
            applicant);

    if (!admission.welcome(applicant.from())) {
      return false;
    }
    codeOwner.bindTo(applicant);
    admission.admit();
    return true;
  }

  private boolean letIn(JoinHandler handler, JoinRequest applicant) {
    try (applicant) {
      codeOwner.require(applicant);
      return handler.admit(applicant);
    } catch (SetupFailure e) {
      dialogue.concern(e.issue());
      return false;
    }
  }

  private JoinListener open(SetupQuestions questions, HostFacts here, ClusterYaml cluster)
      throws SetupFailure {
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
