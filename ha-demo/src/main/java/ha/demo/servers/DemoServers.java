package ha.demo.servers;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.demo.servers.DemoServer.ToolEvent;
import ha.host.drbd.DrbdAction;
import ha.model.NodeName;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.ToolCall;
import ha.vm.simulated.SimulatedDomain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Two simulated servers and their guests. Thread-safe: this object's lock protects both servers.
 */
public final class DemoServers implements AutoCloseable {
  /** A disk image that both servers have. */
  public static final String IMAGE = "/srv/demo.raw";

  /** The interval between the records of a guest. */
  private static final Duration TICK = Duration.ofMillis(100);

  /** DRBD reports a dead peer only after a timeout. The writes already wait in the meantime. */
  private static final Duration DRBD_TIMEOUT = Duration.ofMillis(1500);

  private static final Duration FOLLOW_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration HANDLER_TIMEOUT = Duration.ofMinutes(5);
  private static final int NOT_SIMULATED = 127;
  private static final int MAX_PACKETS = 100;

  private final List<DemoServer> servers = new ArrayList<>();
  private final List<ServerListener> listeners = new ArrayList<>();
  private final Function<NodeName, Path> apiSockets;
  private final Path log;

  /** By the UUID of the domain. */
  private final Map<String, DemoGuest> guests = new LinkedHashMap<>();

  private final Thread clock = Thread.ofVirtual().name("guests").unstarted(this::runGuests);
  private long ticksUntilTimeout;

  /**
   * Both servers are off at first.
   *
   * @param directories the directory of each node's {@code had.yaml}
   * @param log gets the commands that have failed
   */
  public DemoServers(
      List<NodeName> names,
      Function<NodeName, Path> directories,
      Function<NodeName, Path> apiSockets,
      Path log)
      throws IOException {
    this.apiSockets = apiSockets;
    this.log = log;
    List<SimulatedHost> hosts = List.of(new SimulatedHost(), new SimulatedHost());
    for (int i = 0; i < 2; i++) {
      int other = 1 - i;
      DemoNodeHost paths = new DemoNodeHost(directories.apply(names.get(i)));
      DemoServer server =
          new DemoServer(
              names.get(i), paths, hosts.get(i), hosts.get(other), () -> servers.get(other));
      server.publishChanges();
      servers.add(server);
      listeners.add(new ServerListener(paths.socket(), request -> answer(server, request)));
    }
  }

  /** Lets the guests write. */
  public void start() {
    clock.start();
  }

  /** A server without power loses its guests and its DRBD state, but keeps its disks. */
  public synchronized void setPower(NodeName node, boolean on) {
    DemoServer server = server(node);
    if (on) {
      server.boot();
      publishChanges();
    } else if (server.on) {
      server.losePower();
      ticksUntilTimeout = DRBD_TIMEOUT.dividedBy(TICK);
    }
  }

  /** The tools and files of a server. */
  public SimulatedHost host(NodeName node) {
    return server(node).host;
  }

  /** The number of records that a guest has written so far. */
  public synchronized long written(String vm) {
    return guests.values().stream()
        .filter(guest -> guest.name().equals(vm))
        .mapToLong(DemoGuest::acknowledged)
        .sum();
  }

  /** Reads the records of each guest that has ever run. */
  public synchronized List<RecordAuditResult> audit() {
    return guests.values().stream().map(guest -> guest.audit(servers)).toList();
  }

  private DemoServer server(NodeName node) {
    return servers.stream().filter(server -> server.name.equals(node)).findFirst().orElseThrow();
  }

  private DemoServer peer(DemoServer server) {
    return servers.get(1 - servers.indexOf(server));
  }

  private void runGuests() {
    try {
      while (true) {
        Thread.sleep(TICK);
        tick();
      }
    } catch (InterruptedException e) {
      // The demo has ended.
    }
  }

  /** Each running guest writes one record, unless DRBD has suspended its writes. */
  synchronized void tick() {
    Map<String, Map<DemoServer, SimulatedDomain>> running = new LinkedHashMap<>();
    for (DemoServer server : servers) {
      server.kvm.domains().stream()
          .filter(domain -> !domain.paused)
          .forEach(domain ->
              running.computeIfAbsent(domain.uuid, _ -> new LinkedHashMap<>()).put(server, domain));
    }
    running.forEach(
        (uuid, copies) -> guests.computeIfAbsent(uuid, _ -> new DemoGuest()).run(copies, TICK));
    servers.forEach(server -> server.host.clearPaths());
    if (--ticksUntilTimeout == 0) {
      publishChanges();
    }
  }

  private List<String> answer(DemoServer server, ServerRequest request)
      throws IOException, InterruptedException {
    if (request.kind() == ServerRequest.Kind.RUN) {
      String resource = request.commandLine().getLast();
      if (request.commandLine().equals(DrbdAction.PRIMARY.on(resource))) {
        runHandler(server, resource, Duration.ofMillis(request.number(0)));
      }
    }
    return answerLocked(server, request);
  }

  private synchronized List<String> answerLocked(DemoServer server, ServerRequest request)
      throws IOException, InterruptedException {
    if (!server.on) {
      throw new IOException(server.name + " has no power");
    }
    return switch (request.kind()) {
      case RUN -> changed(run(server, request.commandLine()));
      case FOLLOW ->
          follow(server, (int) request.number(0), new ToolCall(request.commandLine(), ""));
      case FIND_PROGRAM -> request.arguments().stream().filter(server.host::hasProgram).toList();
      case READ -> server.read(request.text(0)).stream().toList();
      case LIST -> server.host.list(request.text(0));
      case WRITE -> {
        server.host.write(request.text(0), request.text(1));
        yield changed(List.of());
      }
      case DELETE -> {
        server.host.delete(request.text(0));
        yield changed(List.of());
      }
      case READ_DISK -> {
        ByteBuffer data = ByteBuffer.allocate((int) request.number(2));
        server.host.open(request.text(0), false).read(data, request.number(1));
        yield List.of(Base64.getEncoder().encodeToString(data.array()));
      }
      case WRITE_DISK -> {
        server
            .host
            .open(request.text(0), true)
            .write(ByteBuffer.wrap(Base64.getDecoder().decode(request.text(2))), request.number(1));
        yield List.of();
      }
      case SEND_PACKET -> {
        if (peer(server).on && peer(server).packets.size() < MAX_PACKETS) {
          peer(server).packets.add(request.text(0));
        }
        yield List.of();
      }
      case RECEIVE_PACKETS -> {
        List<String> arrived = List.copyOf(server.packets);
        server.packets.clear();
        yield arrived;
      }
    };
  }

  private List<String> run(DemoServer server, List<String> words)
      throws IOException, InterruptedException {
    CommandOutcome.Exited outcome;
    try {
      outcome =
          (CommandOutcome.Exited)
              server.host.run(Command.of(words, new TreeMap<>()), Duration.ZERO);
    } catch (UnsupportedOperationException e) {
      outcome =
          new CommandOutcome.Exited(
              NOT_SIMULATED, "the demo does not simulate this command\n", Duration.ZERO);
    }
    if (outcome.code() != 0) {
      String line =
          "%s %s: %s: exit code %d: %s\n"
              .formatted(
                  Instant.now(),
                  server.name,
                  String.join(" ", words),
                  outcome.code(),
                  outcome.output().strip());
      Files.writeString(log, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
    return List.of(Integer.toString(outcome.code()), outcome.output());
  }

  private List<String> follow(DemoServer server, int cursor, ToolCall call)
      throws InterruptedException {
    long end = System.nanoTime() + FOLLOW_TIMEOUT.toNanos();
    while (cursor == server.events.size() && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return Stream.concat(
            Stream.of(Integer.toString(server.events.size())),
            server
                .events
                .subList(cursor < 0 ? server.events.size() : cursor, server.events.size())
                .stream()
                .filter(event -> event.isPrintedBy(call))
                .map(ToolEvent::line))
        .toList();
  }

  private List<String> changed(List<String> answer) {
    publishChanges();
    return answer;
  }

  private void publishChanges() {
    for (DemoServer server : servers) {
      try {
        server.publishChanges();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      for (String resource : server.drbd.suspended()) {
        if (server.handlers.add(resource)) {
          Thread.startVirtualThread(() -> resume(server, resource));
        }
      }
    }
    notifyAll();
  }

  private void resume(DemoServer server, String resource) {
    try {
      runHandler(server, resource, HANDLER_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      server.handlers.remove(resource);
    }
  }

  /** Waits without the lock, because the daemon needs its server to decide. */
  private void runHandler(DemoServer server, String resource, Duration timeout)
      throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    int boot = powerLosses(server);
    BooleanSupplier needed =
        () -> end - System.nanoTime() > 0 && needsFencing(server, resource, boot);
    if (new DemoFenceHandler(apiSockets.apply(server.name), peer(server).name)
        .awaitPermission(resource, needed)) {
      synchronized (this) {
        if (needsFencing(server, resource, boot)) {
          server.drbd.peerIsFenced(resource);
          publishChanges();
        }
      }
    }
  }

  private synchronized int powerLosses(DemoServer server) {
    return server.powerLosses;
  }

  private synchronized boolean needsFencing(DemoServer server, String resource, int boot) {
    return server.powerLosses == boot && server.drbd.needsFencing(resource);
  }

  @Override
  public void close() throws IOException {
    clock.interrupt();
    servers.forEach(server -> setPower(server.name, false));
    for (ServerListener listener : listeners) {
      listener.close();
    }
  }
}
