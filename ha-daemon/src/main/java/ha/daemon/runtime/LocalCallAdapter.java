package ha.daemon.runtime;

import ha.api.Endpoints;
import ha.api.Here;
import ha.api.NodeCheckup;
import ha.api.NodeFacts;
import ha.api.NodeLacks;
import ha.api.NodeNeeds;
import ha.api.Product;
import ha.api.RequestError;
import ha.core.api.LocalHandlers;
import ha.core.api.Routes;
import ha.core.api.status.NodeProblems.InstalledVersionTooOld;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.CallResult;
import ha.core.call.DaemonError;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.daemon.blackbox.BlackBox;
import ha.daemon.runtime.host.DaemonUnit;
import ha.daemon.runtime.host.HostCheckup;
import ha.daemon.runtime.host.InstalledVersion;
import ha.daemon.runtime.host.NodeHost;
import ha.daemon.runtime.host.SharedCheckup;
import ha.daemon.runtime.logging.RecentLog;
import ha.daemon.runtime.loop.Loop;
import ha.jobs.NodeServices;
import ha.model.NodeName;
import ha.model.Versions;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.system.TextFile;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the routes that run outside the core, and asks other nodes for their prerequisites. */
final class LocalCallAdapter implements LocalHandlers.HostCalls, AutoCloseable {
  private static final long MEBIBYTE = 1 << 20;
  private static final Logger LOG = LoggerFactory.getLogger(LocalCallAdapter.class);

  /** The time allowed for the round trip to another node. */
  private static final Duration TRANSIT = Duration.ofMillis(500);

  private static final ApiReply SILENT = ApiReply.failed(RequestError.DAEMON_TIMEOUT, "no answer");

  private final NodeConfig config;
  private final BlackBox blackBox;
  private final Function<NodeNeeds, NodeLacks> agents;
  private final NodeServices services;
  private final Loop loop;
  private final RecentLog log;
  private final SharedCheckup checkup;
  private final LocalCallLimits limits = new LocalCallLimits(LocalCallLimits.MAX_WAIT);

  /**
   * @param agents finds the prerequisites that are missing on this node
   */
  LocalCallAdapter(
      NodeConfig config,
      NodeHost host,
      BlackBox blackBox,
      Function<NodeNeeds, NodeLacks> agents,
      List<Object> otherHandlers,
      Loop loop) {
    this.config = config;
    this.blackBox = blackBox;
    this.agents = agents;
    this.loop = loop;
    this.checkup = new SharedCheckup(() -> new HostCheckup(config, host, loop::call).run());
    this.log = RecentLog.begin(config.stateDirectory());
    this.services =
        new NodeServices(Stream.concat(Stream.of(this), otherHandlers.stream()).toList());
    Routes.requireHandlers(services);
  }

  @Override
  public void close() {
    log.end();
  }

  /**
   * Runs on a separate thread, because a disk or another node may hang. Viewer requests read only
   * memory and use virtual threads, so that the loop need not start a platform thread for each.
   */
  void answer(CoreEffect.BlockingCall wanted) {
    boolean light =
        wanted instanceof CoreEffect.AnswerLocally(long _, ApiCall call)
            && Routes.role(call) == AccessRole.VIEWER;
    Thread.Builder thread = light ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    thread
        .name("facts")
        .start(() -> loop.post(new CoreEvent.LocalCallAnswered(wanted.number(), reply(wanted))));
  }

  private ApiReply reply(CoreEffect.BlockingCall wanted) {
    try {
      return switch (wanted) {
        case CoreEffect.AskNodes(long _, CallResult.NeedsNodeQuery what) ->
            ApiReply.ok(what.answer().apply(answers(what.needs())));
        case CoreEffect.AnswerLocally(long _, ApiCall call) ->
            limits.answer(call, () -> Routes.answerLocally(call, services));
      };
    } catch (RuntimeException e) {
      LOG.warn("an API request failed", e);
      return ApiReply.failed(
          RequestError.INTERNAL_ERROR,
          "the node could not answer the request: " + e,
          Fix.run("journalctl", "-u", "had"));
    }
  }

  @Override
  public ApiReply checkup() {
    return checkup.answer(NodeCheckup.TIMEOUT);
  }

  @Override
  public NodeLacks lacks(NodeNeeds needs) {
    return agents.apply(needs);
  }

  @Override
  public NodeFacts facts(ApiCall call) {
    return new NodeFacts(
        config.node(), Instant.now(), hostFacts(), log.linesFor(call), blackBoxLines());
  }

  @Override
  public ApiReply restart(String author) {
    LOG.info("{} requested a restart of this daemon", author);
    try {
      String installed = InstalledVersion.read();
      int format = loop.view().format();
      if (!Versions.supports(installed, format)) {
        Message why = new InstalledVersionTooOld(config.node(), installed, format).message();
        return ApiReply.failed(
            DaemonError.DAEMON_RESTART_FAILED, why.text(), why.fixes().getFirst());
      }
      DaemonUnit.restart();
      return ApiReply.ok(new Here(config.node()));
    } catch (IOException e) {
      return ApiReply.failed(
          DaemonError.DAEMON_RESTART_FAILED,
          config.node() + " cannot restart its daemon: " + e.getMessage(),
          Fix.run("systemctl", "restart", "had").after("on that node, run"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return SILENT;
    }
  }

  /** Queries all nodes in parallel. Omits nodes that do not respond or whose version is too old. */
  private List<NodeLacks> answers(SortedMap<NodeName, NodeNeeds> needs) {
    List<CompletableFuture<ApiReply>> asked = new ArrayList<>();
    needs.forEach((node, all) ->
        asked.add(
            loop.call(ApiCall.toNode(node, Endpoints.NODE_LACKS, all, "had@" + config.node()))
                .completeOnTimeout(
                    SILENT, all.timeLimit().plus(TRANSIT).toMillis(), TimeUnit.MILLISECONDS)));
    return asked.stream()
        .map(CompletableFuture::join)
        .filter(ApiReply::succeeded)
        .map(reply -> Json.read(reply.body(), NodeLacks.class))
        .toList();
  }

  private List<String> blackBoxLines() {
    try {
      return blackBox.lines();
    } catch (IOException e) {
      return List.of("cannot be read: " + e.getMessage());
    }
  }

  private SortedMap<String, String> hostFacts() {
    SortedMap<String, String> facts = new TreeMap<>();
    RuntimeMXBean java = ManagementFactory.getRuntimeMXBean();
    Runtime memory = Runtime.getRuntime();
    facts.put("version", Product.version());
    facts.put("version.installed", InstalledVersion.read());
    facts.put("process", Long.toString(java.getPid()));
    facts.put("process.up", Duration.ofMillis(java.getUptime()).toString());
    facts.put("process.started", Instant.ofEpochMilli(java.getStartTime()).toString());
    facts.put("java", java.getVmName() + " " + java.getVmVersion());
    facts.put("java.flags", String.join(" ", java.getInputArguments()));
    facts.put("java.heap-used-mib", mib(memory.totalMemory() - memory.freeMemory()));
    facts.put("java.heap-most-mib", mib(memory.maxMemory()));
    facts.put(
        "java.threads", Integer.toString(ManagementFactory.getThreadMXBean().getThreadCount()));
    facts.put("machine.processors", Integer.toString(memory.availableProcessors()));
    facts.put("machine.kernel", firstLine("/proc/version"));
    facts.put("machine.system", lineAfter("/etc/os-release", "PRETTY_NAME="));
    facts.put("machine.load", firstLine("/proc/loadavg"));
    facts.put("machine.up-s", firstLine("/proc/uptime"));
    facts.put("machine.memory", lineAfter("/proc/meminfo", "MemTotal:"));
    facts.put("machine.memory-available", lineAfter("/proc/meminfo", "MemAvailable:"));
    facts.put("machine.boot", firstLine("/proc/sys/kernel/random/boot_id"));
    facts.put("state.directory", config.stateDirectory().toString());
    facts.put("state.room", freeSpace(config.stateDirectory()));
    return facts;
  }

  private static String mib(long bytes) {
    return Long.toString(bytes / MEBIBYTE);
  }

  private static String firstLine(String file) {
    return lineAfter(file, "");
  }

  /** The rest of the first line that starts with {@code key}. */
  private static String lineAfter(String file, String key) {
    try {
      return TextFile.readAny(Path.of(file))
          .lines()
          .filter(line -> line.startsWith(key))
          .findFirst()
          .map(line -> line.substring(key.length()).strip())
          .orElse("");
    } catch (IOException e) {
      return "cannot be read: " + e.getMessage();
    }
  }

  private static String freeSpace(Path directory) {
    try {
      FileStore store = Files.getFileStore(directory);
      return "%s of %s MiB free, %s"
          .formatted(mib(store.getUsableSpace()), mib(store.getTotalSpace()), store.type());
    } catch (IOException e) {
      return "cannot be read: " + e.getMessage();
    }
  }
}
