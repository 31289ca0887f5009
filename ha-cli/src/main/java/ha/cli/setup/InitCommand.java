package ha.cli.setup;

import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.setup.VmProtection.FailedFenceTest;
import ha.model.NodeName;
import ha.setup.ClusterFile;
import ha.setup.ClusterYaml;
import ha.setup.FenceMethod;
import ha.setup.FirstServer;
import ha.setup.FirstServer.BmcNeed;
import ha.setup.JoinCodeOwner;
import ha.setup.JoinRequest;
import ha.setup.JoinSettings;
import ha.setup.NasTieBreaker;
import ha.setup.NewNode;
import ha.setup.NodeAdmission;
import ha.setup.SecondVote;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import ha.setup.WitnessAdmission;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.SetupCode;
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

  private final Context context;
  private final TerminalDialogue dialogue;

  @Mixin private final SetupOptions options = new SetupOptions();
  @Mixin private final ServerReplacement replacement = new ServerReplacement();

  @Mixin private final FencingOptions fencing = new FencingOptions();

  @Option(
      names = "--vms",
      description =
          "Set up everything for virtual machines: the data disks, a NAS, backups, alerts and a"
              + " console login. Each part can be skipped. A later run asks for the missing ones.")
  private boolean vms;

  @Option(
      names = "--single",
      description =
          "Start the cluster with only this server, which needs no fence device. To add the second"
              + " one, run hactl init again.")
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
              + " Replaces an earlier NAS. In a new cluster, the second server joins first.")
  private @Nullable String nas;

  /** True if this run has created the cluster. */
  private boolean isNew;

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
    if (single) {
      fencing.checkForSingleServer();
    }
    Optional<NasTieBreaker> share =
        nas == null ? Optional.empty() : Optional.of(NasTieBreaker.on(nas));
    boolean extendsPair = witness || share.isPresent() || vms;
    HostFacts here = SetupOptions.look(machine, dialogue, extendsPair);
    if (!vms) {
      machine.vmReadiness().forEach(dialogue::say);
    }
    ClusterYaml cluster = running.isPresent() ? running.get() : clusterText(machine, here);
    if (single && witness) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "a witness needs two servers",
          "omit --single, or add the witness later");
    }
    if (!replacement.prepare(context, running.isPresent() && !single && !extendsPair)) {
      return ExitCode.FAILED;
    }
    if (vms) {
      machine.prepareForVms(questions, 1, running.isPresent());
    } else if (running.isEmpty()) {
      dialogue.say("For a cluster with virtual machines, press Ctrl-C and run: hactl init --vms");
    }
    FirstServer server = new FirstServer(questions, machine, here);
    if (single) {
      startAlone(server, cluster);
      return vms ? protection(questions, share).finish(Optional.empty()) : ExitCode.OK;
    }
    if (!extendsPair
        || !cluster.inForce()
        || new Session(context).definitions().nodes().size() < 2) {
      return formCluster(
          server, cluster, fencing.settings(server, cluster, share, witness, vms), share);
    }
    fencing.checkUnchanged(new Session(context).definitions(), here.name());
    return extend(server, share, Optional.empty());
  }

  private int formCluster(
      FirstServer server, ClusterYaml cluster, JoinSettings settings, Optional<NasTieBreaker> share)
      throws SetupFailure {
    boolean byWatchdog = settings.fencing() == FenceMethod.WATCHDOG;
    isNew = !cluster.inForce();
    Optional<String> joined = addServer(server, cluster, settings);
    if (joined.isEmpty()) {
      return ExitCode.FAILED;
    }
    int result =
        cluster.inForce() ? replacement.replicate(context, dialogue, joined.get()) : ExitCode.OK;
    witness |=
        byWatchdog
            && settings.nas().isEmpty()
            && new Session(context).definitions().fenceDevices().isEmpty();

    return result == ExitCode.OK ? extend(server, settings.nas().or(() -> share), joined) : result;
  }

  /** Adds the tie-breaker and the parts of {@code --vms}, and tests the fencing. */
  private int extend(FirstServer server, Optional<NasTieBreaker> share, Optional<String> joined)
      throws SetupFailure {
    if (share.isPresent()) {
      tieBreaker().useNas(share.get());
    } else if (witness && !addWitness(server)) {
      return ExitCode.FAILED;
    }
    VmProtection protection = protection(server.questions(), share);
    if (vms) {
      protection.addTieBreaker(tieBreaker());
    }
    // A watchdog can be tested only with its tie-breaker.
    String here = server.here().name();
    SetupFenceTest fenceTest = new SetupFenceTest(context, server.questions());
    Session session = new Session(context);
    boolean testsAll =
        isNew
            || ((vms || joined.isPresent()) && session.status().resources().isEmpty())
            || ((share.isPresent() || witness)
                && fenceTest.isAcceptedInUse(session.definitions().servers()));
    Optional<FailedFenceTest> failed = Optional.empty();
    for (NodeName node : session.definitions().servers()) {
      String name = node.value();
      int code = ExitCode.OK;
      if (joined.equals(Optional.of(name))) {
        code = new SetupCheck(context, server.questions()).of(here, name);
      } else if (testsAll && failed.isEmpty() && !name.equals(here)) {
        code = fenceTest.of(name);
      }
      if (code != ExitCode.OK) {
        failed = Optional.of(new FailedFenceTest(name, code));
      }
    }
    int result =
        vms ? protection.finish(failed) : failed.map(FailedFenceTest::exitCode).orElse(ExitCode.OK);
    if (testsAll && failed.isEmpty() && !protection.hasRunDrill()) {
      fenceTest.afterExit(here);
    }
    return result;
  }

  private VmProtection protection(SetupQuestions questions, Optional<NasTieBreaker> share) {
    return new VmProtection(context, questions, share.map(NasTieBreaker::share));
  }

  private TieBreakerSetup tieBreaker() {
    return new TieBreakerSetup(
        context,
        dialogue,
        new RunningCluster(context, new Session(context)),
        fencing.allowsSoftdog());
  }

  private boolean addWitness(FirstServer server) throws SetupFailure {
    TieBreakerSetup completion = tieBreaker();
    completion.warnAboutLinks();
    if (!TieBreakerSetup.hasOnlineWitness(new Session(context).status())) {
      Optional<String> joined =
          new JoinWindow(server.questions(), server.here(), replacement)
              .await(
                  completion.cluster(),
                  "the witness",
                  "hactl join --witness ",
                  (applicant, codeOwner) -> {
                    WitnessAdmission admission =
                        new WitnessAdmission(
                            server.questions(),
                            server.machine(),
                            server.here(),
                            completion.cluster(),
                            applicant);
                    if (!admission.welcome()) {
                      return false;
                    }
                    codeOwner.bindTo(applicant);
                    completion.admit(admission);
                    return true;
                  });
      if (joined.isEmpty()) {
        return false;
      }
    }
    completion.armWatchdogs();
    return true;
  }

  /** Returns the name of the new member. */
  private Optional<String> addServer(FirstServer server, ClusterYaml cluster, JoinSettings settings)
      throws SetupFailure {
    boolean wasAlone = cluster.inForce() && new Session(context).definitions().nodes().size() == 1;
    Optional<String> joined =
        cluster.inForce() ? replacement.joined(new Session(context)) : Optional.empty();
    if (joined.isEmpty()) {
      prepareJoin(server, cluster, settings.fencing() == FenceMethod.BMC);
      joined =
          new JoinWindow(server.questions(), server.here(), replacement)
              .await(
                  cluster,
                  "the other server",
                  "hactl join ",
                  (applicant, codeOwner) ->
                      admitServer(server, cluster, settings, applicant, codeOwner));
    }
    if (joined.isEmpty()) {
      return joined;
    }
    String name = joined.get();
    SetupCheck check = new SetupCheck(context, server.questions());
    check.awaitWhole();
    if (wasAlone) {
      cluster.change(name + " gets its vote", new SecondVote(name)::grantedIn);
    }
    if (cluster.inForce() && settings.fencing() == FenceMethod.BMC) {
      server
          .machine()
          .read("secrets/" + name + "-bmc")
          .ifPresent(secret -> check.tellOthers(name, secret));
    }
    return joined;
  }

  private void prepareJoin(FirstServer server, ClusterYaml cluster, boolean withBmc)
      throws SetupFailure {
    if (!cluster.inForce()) {
      server.prepare(withBmc ? BmcNeed.REQUIRED : BmcNeed.NONE, !vms && withBmc);
      return;
    }
    Session session = new Session(context);
    dialogue.say(
        replacement
            .server(session)
            .map(old ->
                "The server that joins replaces "
                    + old
                    + (withBmc ? ", and can have any name" : ""))
            .orElseGet(() ->
                RunningCluster.letsIn(
                    session.definitions().nodes().keySet(),
                    RunningCluster.away(session.status()))));
    if (withBmc) {
      server.addBmc(cluster);
    }
  }

  private void startAlone(FirstServer server, ClusterYaml cluster) throws SetupFailure {
    if (cluster.inForce() && vms) {
      return;
    } else if (cluster.inForce()) {
      throw new SetupFailure(
          SetupCode.ALREADY_A_NODE,
          server.here().name() + " is already a cluster node",
          "to add a server, run: hactl init");
    }
    server.prepare(BmcNeed.OPTIONAL, !vms);
    server.machine().startDaemon();
    new SetupCheck(context, server.questions()).awaitWhole();
    dialogue.say(
        "With one server, nothing can fail over. To add the second server, run 'hactl init%s' here, and then 'hactl volume replicate'."
            .formatted(vms ? " --vms" : ""));
  }

  private ClusterYaml clusterText(NewNode machine, HostFacts here) throws SetupFailure {
    if (here.former().ledger()) {
      throw new SetupFailure(
          SetupCode.ALREADY_A_NODE,
          here.name() + " is already a cluster node, but the daemon is not running",
          "systemctl start had");
    }
    return new ClusterFile(machine);
  }

  private boolean admitServer(
      FirstServer server,
      ClusterYaml cluster,
      JoinSettings settings,
      JoinRequest applicant,
      JoinCodeOwner codeOwner)
      throws SetupFailure {
    NodeAdmission admission =
        new NodeAdmission(
            server.questions(),
            server.machine(),
            server.here(),
            replacement.viewFor(applicant.facts().name(), cluster, dialogue),
            context.surroundings().clock(),
            settings,
            applicant);
    if (!admission.welcome(applicant.from())) {
      return false;
    }
    codeOwner.bindTo(applicant);
    admission.admit();
    return true;
  }
}
