package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.builtin.BuiltInProvider;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.agents.xen.XenDouble.Fate;
import ha.agents.xen.XenDouble.Guest;
import ha.host.xen.DomainList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The life cycle of a domain: create, crash, conflict, migrate, shut down and destroy. */
class XenAgentTest extends AgentContract {
  private static final String OTHER = "59e1cf6c-6ab9-4879-90e7-adc8d1c63bf5";

  private final XenDouble xen = new XenDouble();

  @Override
  protected Calls prepare() throws IOException {
    Files.createDirectories(directory.resolve("system/dev/xen"));
    Files.writeString(directory.resolve("system/dev/xen/privcmd"), "");
    xen.disksThere.add("/srv/xen/web.img");
    return new Calls("xen", "web").with(Map.of("config", config("").toString())).running(xen);
  }

  private Path config(String more) throws IOException {
    return Files.writeString(
        directory.resolve("web.cfg"),
        """
        # a machine (B\u00fcro)
        name = "web" ; memory = 512
        uuid = '%s'
        type = "pvh"
        disk = [ 'format=raw,vdev=xvda,access=rw,target=/srv/xen/web.img' ] # its disk
        %s
        """
            .formatted(XenDouble.UUID, more),
        StandardCharsets.ISO_8859_1); // Comments need not be UTF-8.
  }

  @Override
  protected Agents agents() {
    AgentSettings settings = AgentSettings.of(directory.resolve("run"), directory.resolve("log"));
    return Agents.of(List.of(new BuiltInProvider(directory.resolve("system"))), settings);
  }

  private AgentResult within(Operation operation, Duration timeout) throws InterruptedException {
    return agent.perform(calls.of(operation, timeout));
  }

  private static void assertFailed(AgentResult result, String... words) {
    assertThat(result)
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.reason()).contains(words));
  }

  private Guest started() throws InterruptedException {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    return xen.here.getFirst();
  }

  /** xl's process that watches the domain, as /proc shows it. */
  private Process watcher() throws IOException {
    Process process = new ProcessBuilder("sleep", "60").start();
    Path shown = directory.resolve("system/proc/" + process.pid());
    Files.createDirectories(shown.resolve("fd"));
    Files.writeString(shown.resolve("comm"), "xl\n");
    Files.createSymbolicLink(shown.resolve("fd/1"), Path.of("/var/log/xen/xl-web.log"));
    return process;
  }

  /** During a reboot, xl sleeps for two seconds between destroying and recreating the domain. */
  @Test
  void rebootingDomainIsNotReportedAsStopped() throws Exception {
    started();
    Process watcher = watcher();
    xen.pollsDuringReboot = 2;
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);

    xen.here.clear();
    assertThat(within(Operation.MONITOR, Duration.ofSeconds(2)))
        .isInstanceOfSatisfying(
            TimedOut.class, t -> assertThat(t.reason()).contains("is rebooting"));
    watcher.destroyForcibly().waitFor();
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
  }

  @Test
  void domainStoppedDuringARebootStaysStopped() throws Exception {
    started();
    Process watcher = watcher();
    xen.here.clear();
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(watcher.isAlive()).as("xl would create it anew").isFalse();
  }

  @Test
  void pausedIsActiveButDegraded() throws Exception {
    Guest guest = started();
    guest.marks = "--p---";
    assertThat(perform(Operation.MONITOR))
        .isInstanceOfSatisfying(
            Ok.class,
            ok -> {
              assertThat(ok.degraded()).isTrue();
              assertThat(ok.reason()).contains("paused");
            });
    assertFailed(perform(Operation.START), "paused");
    assertThat(guest.marks).as("nobody unpaused it").isEqualTo("--p---");
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.asked).containsSubsequence("xl unpause 1", "xl shutdown -F 1");
  }

  @Test
  void crashedDomainFailsAndCanBeStartedAgain() throws Exception {
    Guest guest = started();
    guest.marks = "---sc-";
    guest.reason = "3";
    assertFailed(perform(Operation.MONITOR), "crashed");
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(xen.here).hasSize(1).doesNotContain(guest);
  }

  @Test
  void domainThatRemainsAfterItsShutdownIsAFailure() throws Exception {
    Guest guest = started();
    guest.marks = "---s--";
    guest.reason = "0";
    assertFailed(within(Operation.MONITOR, Duration.ofSeconds(2)), "shut down by poweroff");
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
  }

  @Test
  void stopTriesAShutdownAndDestroysTheDomainBeforeTheTimeout() throws Exception {
    started();
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.asked).contains("xl shutdown -F 1").doesNotContain("xl destroy 1");
    started();
    xen.heedsShutdown = false;
    assertThat(within(Operation.STOP, Duration.ofSeconds(3)))
        .isInstanceOfSatisfying(Ok.class, ok -> assertThat(ok.reason()).endsWith("within 2250ms"));
    assertThat(xen.asked).contains("xl shutdown -F 2", "xl destroy 2");
  }

  @Test
  void aPoweredOffDomainIsDestroyedOnlyIfXlDoesNotRemoveIt() throws Exception {
    started();
    xen.commandsDuringRemoval = 4;
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.asked).contains("xl destroy 1");

    started();
    watcher();
    xen.commandsDuringRemoval = 4;
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.asked).doesNotContain("xl destroy 2");
    assertThat(xen.here).isEmpty();
  }

  @Test
  void stopTimesOutIfTheDomainCannotBeDestroyed() throws Exception {
    started();
    xen.heedsShutdown = false;
    xen.canDie = false;
    assertThat(within(Operation.STOP, Duration.ofSeconds(2)))
        .isInstanceOfSatisfying(
            TimedOut.class, t -> assertThat(t.reason()).contains("dying", "still exists"));
    assertFailed(within(Operation.MONITOR, Duration.ofSeconds(1)), "dying");
    xen.here.clear();
  }

  @Test
  void anotherDomainOfOurNameIsNamedAndLeftAlone() throws Exception {
    Guest other = xen.add(xen.here, "web", OTHER);
    assertThat(perform(Operation.MONITOR))
        .as("a probe: it is not here, and cannot be")
        .isInstanceOfSatisfying(
            Failed.class,
            f -> {
              assertThat(f.kind()).isEqualTo(Kind.NOT_INSTALLED);
              assertThat(f.reason()).contains("name clash", OTHER);
            });
    assertFailed(perform(Operation.START), "name clash: domain 1 'web'", OTHER);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.here).containsExactly(other);
  }

  @Test
  void renamedDomainIsRecognizedByItsUuid() throws Exception {
    Guest renamed = xen.add(xen.here, "web-old", XenDouble.UUID);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.here).doesNotContain(renamed);
  }

  @Test
  void stopsTheStartedDomainAfterTheUuidInItsFileChanges() throws Exception {
    started();
    Files.writeString(directory.resolve("web.cfg"), "name='web'\nuuid='" + OTHER + "'\n");
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.here).isEmpty();
  }

  @Test
  void copyWithOurUuidIsNamed() throws Exception {
    started();
    xen.add(xen.here, "copy", XenDouble.UUID);
    assertThat(perform(Operation.MONITOR))
        .isInstanceOfSatisfying(
            Ok.class, ok -> assertThat(ok.reason()).contains("UUID clash", "'copy'", "'web'"));
  }

  @Test
  void memoryIsReportedAsUtilization() throws Exception {
    String attribute = "utilization-memory-web";
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
    assertThat(calls.attributes).as("by a probe").containsEntry(attribute, mebibytes(512));
    calls.with(Map.of("config", config("maxmem = 1024").toString()));
    started();
    assertThat(calls.attributes).containsEntry(attribute, mebibytes(1024));
    calls.attributes.clear();
    calls.with(Map.of("config", "/srv/xen/not-mounted.cfg"));
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(calls.attributes).as("as started").containsEntry(attribute, mebibytes(1024));
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(calls.attributes).as("still needed elsewhere").containsKey(attribute);
  }

  private static String mebibytes(long count) {
    return Long.toString(count << 20);
  }

  @Test
  void domainRunsOnTheTargetAfterAMigration() throws Exception {
    started();
    assertThat(perform(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
    assertThat(xen.asked)
        .anyMatch(
            a -> a.matches("xl migrate -s ssh -o BatchMode=yes -o ConnectTimeout=\\d+ 1 bob"));
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    assertThat(perform(Operation.MIGRATE_FROM)).as("not here").isInstanceOf(Failed.class);
    xen.here.addAll(xen.there);
    assertThat(perform(Operation.MIGRATE_FROM)).isEqualTo(AgentResult.OK);
  }

  @Test
  void sshConnectTimeoutScalesWithTheMigrationTimeout() throws Exception {
    xen.reachable = false;
    started();
    AgentResult refused = within(Operation.MIGRATE_TO, Duration.ofMinutes(10));

    assertFailed(
        refused,
        "was not started, and the domain keeps running",
        "(it took: xl list -v on bob 0.",
        "this is an ssh error");
    assertThat(xen.asked).anyMatch(a -> a.matches("ssh .*ConnectTimeout=60 -- bob xl list.*"));
    within(Operation.MIGRATE_TO, Duration.ofSeconds(10));
    assertThat(xen.asked).anyMatch(a -> a.matches("ssh .*ConnectTimeout=5 -- bob xl list.*"));
  }

  @Test
  void aMigrationWithoutProgressEndsLongBeforeItsTimeout() throws Exception {
    started();
    AtomicLong minutes = new AtomicLong();
    Commands hanging =
        (command, deadline) -> {
          if (command.arguments().contains("migrate")) {
            minutes.set(9);
            var _ = new CountDownLatch(1).await(1, TimeUnit.MINUTES);
          }
          return xen.run(command, deadline);
        };
    calls.running(hanging).clock =
        () -> MonoClock.SYSTEM.now().plus(Duration.ofMinutes(minutes.get()));

    assertFailed(within(Operation.MIGRATE_TO, Duration.ofDays(1)), "keeps running", "no progress");
  }

  @Test
  void migrationUsesTheConfiguredHosts() throws Exception {
    calls.with(
        Map.of("config", config("").toString(), "migration-hosts", "alice=10.9.0.1 bob=10.9.0.2"));
    started();
    assertThat(perform(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
    assertThat(xen.asked).anyMatch(c -> c.endsWith(" 1 10.9.0.2"));
  }

  @Test
  void preflightNamesEverythingBeforeTheSourceIsTouched() throws Exception {
    started();
    xen.freeThere = 100;
    xen.minorThere = 16;
    xen.disksThere.clear();
    xen.add(xen.there, "web", OTHER);
    xen.add(xen.there, "copy", XenDouble.UUID);
    assertFailed(
        perform(Operation.MIGRATE_TO),
        "was not started, and the domain keeps running",
        "bob has 100 MiB of memory free, and the domain needs 512 MiB",
        "older",
        "disk /srv/xen/web.img does not exist on bob",
        "name clash",
        "UUID clash on bob: domain 3 'copy'");
    assertThat(xen.asked).noneMatch(c -> c.startsWith("xl migrate"));
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  @Test
  void unreachableTargetLeavesTheSourceUntouched() throws Exception {
    started();
    xen.reachable = false;
    assertFailed(
        perform(Operation.MIGRATE_TO),
        "was not started, and the domain keeps running",
        "bob cannot be queried",
        "No route");
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  @Test
  void failedMigrationReportsThatTheDomainStaysOnTheSource() throws Exception {
    started();
    xen.fate = Fate.TARGET_FAILS;
    assertFailed(
        perform(Operation.MIGRATE_TO), "keeps running on this node", "Domain creation failed");
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  @Test
  void brokenHandshakeResumesTheSourceIfTheTargetHasNoCopy() throws Exception {
    Guest guest = started();
    xen.fate = Fate.HANDSHAKE_BREAKS;
    assertFailed(perform(Operation.MIGRATE_TO), "resumed on this node");
    assertThat(guest.name).isEqualTo("web");
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  @Test
  void brokenHandshakeIsASuccessIfTheTargetRunsTheDomain() throws Exception {
    started();
    xen.fate = Fate.HANDSHAKE_BREAKS_AFTER_START;
    assertThat(perform(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
    assertThat(xen.here).isEmpty();
    assertThat(xen.there).hasSize(1);
  }

  /** Not a plain failure: with on-fail: stay, the VM would then keep running on both nodes. */
  @Test
  void domainRunningOnBothNodesIsPausedOnTheSourceAndUnknown() throws Exception {
    Guest guest = started();
    xen.fate = Fate.RUNS_TWICE;
    assertThat(perform(Operation.MIGRATE_TO))
        .isInstanceOfSatisfying(
            Unknown.class, u -> assertThat(u.reason()).contains("running on this node and on bob"));
    assertThat(guest.marks).isEqualTo("--p---");
  }

  @Test
  void sourceIsNotResumedWhileTheTargetIsUnreachable() throws Exception {
    Guest guest = started();
    xen.fate = Fate.HANDSHAKE_BREAKS;
    xen.reachableAfterMigration = false;
    assertThat(perform(Operation.MIGRATE_TO))
        .isInstanceOfSatisfying(
            Unknown.class, u -> assertThat(u.reason()).contains("it is unknown whether"));
    assertThat(guest.marks).isEqualTo("---ss-");
    assertFailed(
        within(Operation.MONITOR, Duration.ofSeconds(1)), "'web--migratedaway'", "suspend");
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.here).isEmpty();
  }

  @Test
  void suspendedSourceIsResumedAfterThePartialCopyIsDestroyed() throws Exception {
    started();
    xen.fate = Fate.HANGS_SUSPENDED;
    assertFailed(perform(Operation.MIGRATE_TO), "resumed on this node");
    assertThat(xen.there).isEmpty();
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  /** The target's copy may have written to the disk before it is destroyed. */
  @Test
  void sourceIsNotResumedIfTheTargetsCopyMayStart() throws Exception {
    Guest guest = started();
    xen.fate = Fate.HANGS_WITH_LEAVE_TO_RUN;
    assertThat(perform(Operation.MIGRATE_TO))
        .isInstanceOfSatisfying(
            Unknown.class,
            u -> assertThat(u.reason()).contains("it is unknown whether", "incoming"));
    assertThat(guest.marks).isEqualTo("---ss-");
    assertThat(xen.there).hasSize(1);
  }

  @Test
  void domainThatCannotBeResumedMustBeRestarted() throws Exception {
    started();
    xen.fate = Fate.HANGS_SUSPENDED;
    xen.knowsResume = false;
    assertThat(perform(Operation.MIGRATE_TO).reason())
        .contains("must be restarted", "command not implemented");
    assertFailed(within(Operation.MONITOR, Duration.ofSeconds(1)), "suspend");
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(xen.here).hasSize(1);
  }

  /** xl pauses the source's copy before destroying it, and only after the target's copy runs. */
  @Test
  void dyingDomainIsNotResumedAfterMigration() {
    String sent =
        """
        Name  ID  Mem VCPUs\tState\tTime(s)  UUID  Reason-Code\tSecurity Label
        Domain-0  0  800  1  r-----  197.7 00000000-0000-0000-0000-000000000000  -  -
        web--migratedaway  1  96  1  %s  32.9 28e36fdc-7446-4bf4-861d-df148147ae9e  2  -
        """;
    assertThat(DomainList.read(sent.formatted("--pss-")).orElseThrow().getLast().resumable())
        .isFalse();
    assertThat(DomainList.read(sent.formatted("---ss-")).orElseThrow().getLast().resumable())
        .isTrue();
  }

  @Test
  void acceptsAnInlineDomainDefinition() throws Exception {
    calls.with(Map.of("definition", "name=\"web\"\nmemory=256\n"));
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(directory.resolve("run/xen-definitions/web.cfg")).doesNotExist();
  }

  @Test
  void probeNeedsNoConfiguration() throws Exception {
    calls.with(Map.of("config", "/srv/xen/not-mounted.cfg"));
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
    assertThat(perform(Operation.START))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.kind()).isEqualTo(Kind.NOT_INSTALLED));
  }

  @Test
  void domainNameMustMatchTheResource() throws Exception {
    calls.with(Map.of("definition", "name='mail'"));
    assertFailed(perform(Operation.START), "'mail'", "expects 'web'", "'name'");
    calls.with(Map.of("definition", "name='mail'", "name", "mail"));
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
  }

  @Test
  void startReportsInsufficientMemory() throws Exception {
    calls.with(Map.of("definition", "name='web'\nmemory=9000"));
    assertFailed(perform(Operation.START), "4096 MiB of memory are free, it needs 9000 MiB");
  }

  @Test
  void hostWithoutXenReportsNotRunning() throws Exception {
    Files.delete(directory.resolve("system/dev/xen/privcmd"));
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    assertThat(xen.asked).isEmpty();
    Files.createDirectories(directory.resolve("system/sys/hypervisor"));
    Files.writeString(directory.resolve("system/sys/hypervisor/type"), "xen\n");
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
    assertThat(xen.asked).isNotEmpty();
  }

  @Test
  void truncatedDomainListIsRejected() {
    String noisy =
        """
        libxl: error: libxl_utils.c:85:libxl_domid_to_name: no name
        Name  ID  Mem VCPUs\tState\tTime(s)
        Domain-0  0  750  4  r-----  11794.3
        libxl: warning: libxl_dom.c:49:libxl__domain_type: unable to get domain type for domid=2
        (null)  2  0  1  --ps-d  3.1
        """;
    assertThat(DomainList.read(noisy).orElseThrow())
        .as("what the libraries complain of is no domain")
        .hasSize(2);
    assertThat(DomainList.strange(noisy + "web  1  10")).isEqualTo(": web  1  10");
    assertThat(DomainList.read("")).isEmpty();
    assertThat(DomainList.read("Name  ID  Mem VCPUs\tState\tTime(s)\n")).isEmpty();
    assertThat(DomainList.read("Name  ID\nDomain-0  0  750  4  r-----  11794.3\nweb  1  10"))
        .isEmpty();
    assertThat(DomainList.read("Name  ID\nDomain-0  0  750  4  r-----  11794.3\n"))
        .hasValueSatisfying(all -> assertThat(all).hasSize(1));
  }
}
