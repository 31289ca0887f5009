package ha.setup;

import ha.membership.agreement.Build;
import ha.membership.links.KnownKeys;
import ha.membership.links.Links;
import ha.membership.links.NodeKey;
import ha.model.definition.Definitions;
import ha.setup.JoinMessage.TryBmc;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.HostPreflight;
import ha.setup.preflight.LinkProbe;
import ha.setup.preflight.Machines;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Fake hosts and users. */
final class Doubles {
  private Doubles() {}

  /** A machine in memory, in two networks. */
  static final class FakeMachine implements NewNode {
    final String name;
    final int number;
    final Map<String, String> files = Collections.synchronizedMap(new TreeMap<>());
    final List<String> tried = Collections.synchronizedList(new ArrayList<>());
    volatile String rightPassword = "right";
    volatile int format = Build.NEWEST;

    /** The certificates of the BMCs that offer only Redfish, by address. */
    final Map<String, String> redfishOnly = new ConcurrentHashMap<>();

    volatile String watchdog = "";
    volatile boolean started;
    volatile boolean preparedForVms;
    volatile int preparedAs;
    volatile boolean storesVms;
    volatile boolean loses;
    volatile KnownKeys known = KnownKeys.NONE;

    FakeMachine(String name, int number) {
      this.name = name;
      this.number = number;
    }

    HostFacts facts() {
      HostFacts facts =
          Machines.of(
              name,
              format,
              Machines.at("eth0", "10.0.0." + number, 24, 1500),
              Machines.at("eth1", "192.168.9." + number, 24, 1500));
      return watchdog.isEmpty() ? facts : Machines.withWatchdog(facts, watchdog);
    }

    NodeKey key() {
      return new NodeKey(String.valueOf(number).repeat(42) + "A");
    }

    @Override
    public NodeKey introduce(KnownKeys others) {
      known = others;
      return key();
    }

    @Override
    public HostPreflight survey() {
      return new HostPreflight(facts(), List.of());
    }

    @Override
    public List<String> vmReadiness() {
      return List.of();
    }

    @Override
    public Optional<String> read(String file) {
      return Optional.ofNullable(files.get(file));
    }

    @Override
    public void keep(SetupFile file) throws SetupFailure {
      if (loses) {
        loses = false;
        throw new SetupFailure(SetupCode.SETUP_FILE_ERROR, "the power went", "");
      }
      files.put(file.name(), file.content());
    }

    @Override
    public void revert(String file, Optional<String> content) {
      content.ifPresentOrElse(text -> files.put(file, text), () -> files.remove(file));
    }

    @Override
    public void makeKey() {
      files.putIfAbsent("key", "key of " + name);
    }

    @Override
    public Links listen(String node, List<String> own, int port, String token) {
      return new Links() {
        @Override
        public LinkProbe.Heard run(List<String> peers, Duration limit) {
          List<LinkProbe.OverLink> links = new ArrayList<>();
          for (int i = 0; i < own.size(); i++) {
            links.add(new LinkProbe.OverLink(own.get(i), peers.get(i), 1500, 1500, true, ""));
          }
          return new LinkProbe.Heard(node, port, "", links);
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public Optional<String> bmcCertificate(String address, int port) {
      return Optional.ofNullable(redfishOnly.get(address));
    }

    @Override
    public List<PreflightIssue> tryBmc(TryBmc trial) {
      tried.add(trial.owner().name() + " at " + trial.account() + "@" + trial.address());
      if (!trial
          .redfish()
          .map(RedfishAccess::certificate)
          .equals(bmcCertificate(trial.address(), 443))) {
        return List.of(PreflightIssue.refuses(SetupCode.BMC_UNUSABLE, "no response", ""));
      }
      return files.getOrDefault(trial.passwordFile(), "").equals(rightPassword + "\n")
          ? List.of()
          : List.of(
              new PreflightIssue(
                  Optional.of(SetupCode.BMC_UNUSABLE.code()),
                  PreflightIssue.Severity.REFUSES,
                  "the password is wrong",
                  "type it again"));
    }

    @Override
    public List<PreflightIssue> managers(Definitions definitions) {
      return List.of();
    }

    @Override
    public boolean hasUnit(String unit) {
      return !unit.equals("ngnix");
    }

    @Override
    public boolean hasProgram(String program) {
      return program.equals("fence_apc_snmp") || program.equals("fence_netio");
    }

    @Override
    public void prepareForVms(SetupQuestions questions, int position, boolean keepsLinks) {
      preparedForVms = true;
      preparedAs = position;
    }

    @Override
    public boolean storesVms() {
      return storesVms;
    }

    @Override
    public void startDaemon() {
      started = true;
    }
  }

  /** A fake user who matches questions by a substring, and records all output. */
  static final class FakePerson implements Dialogue {
    final List<String> heard = Collections.synchronizedList(new ArrayList<>());
    final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, Deque<String>> answers = new TreeMap<>();

    FakePerson answers(String question, String... inOrder) {
      answers.put(question, new ArrayDeque<>(List.of(inOrder)));
      return this;
    }

    @Override
    public void say(String text) {
      heard.add(text);
    }

    @Override
    public void well(String text) {
      heard.add("well: " + text);
    }

    @Override
    public void concern(PreflightIssue concern) {
      heard.add(concern.gravity() + ": " + concern.cause());
    }

    @Override
    public void command(String line) {
      heard.add(line);
    }

    @Override
    public boolean canAsk() {
      return true;
    }

    @Override
    public String ask(String question) {
      asked.add(question);
      for (Map.Entry<String, Deque<String>> known : answers.entrySet()) {
        if (question.contains(known.getKey()) && !known.getValue().isEmpty()) {
          heard.add(question);
          return known.getValue().size() > 1
              ? known.getValue().removeFirst()
              : known.getValue().getFirst();
        }
      }
      return "";
    }

    @Override
    public String askHidden(String question) {
      return ask(question);
    }
  }
}
