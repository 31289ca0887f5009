package ha.daemon.http;

import ha.api.ConsoleClosed;
import ha.api.ConsoleLink;
import ha.api.ConsoleMessages.NodeConsole;
import ha.api.ConsoleRequest;
import ha.api.ServerCertificate;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.DaemonError;
import ha.model.definition.AccessRole;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes a node's console. Its port is open while a link or the session of a link is
 * valid, or always if the console is enabled for the cluster or for this node. It needs no other
 * node, and no quorum. Thread-safe.
 */
public final class WebConsole implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("console");

  /** A file in the state directory that exists only while there are sessions. */
  public static final String SESSIONS = "console-sessions";

  private static final String CERTIFICATE = "console-certificate.pem";
  private static final String NEVER = "its had.yaml sets 'console: never'";
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(15);
  private static final Duration FAREWELL = Duration.ofSeconds(2);

  private final NodeConfig.Console config;
  private final ListenerBackend backend;
  private final Duration beat;
  private final SerialConsoles serial;
  private final Sessions sessions;
  private final ConsoleIdentity identity;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("console-port").factory());

  /** This field and the next are confined to {@link #thread}. */
  private Optional<Open> open = Optional.empty();

  private String lastTrouble = "";

  private record Open(ConsoleServer server, ServerCertificate certificate) {}

  /** Opens the port asynchronously if it should be open. */
  public WebConsole(
      NodeConfig.Console config,
      Path stateDirectory,
      ListenerBackend backend,
      InstantSource clock) {
    this(
        config,
        stateDirectory,
        backend,
        clock,
        EventStreams.BEAT,
        SerialConsoles.PtyLauncher.SYSTEM);
  }

  /** With another heartbeat interval for streams, and another way to start serial consoles. */
  WebConsole(
      NodeConfig.Console config,
      Path stateDirectory,
      ListenerBackend backend,
      InstantSource clock,
      Duration beat,
      SerialConsoles.PtyLauncher launcher) {
    this.serial = new SerialConsoles(backend, beat, launcher);
    this.beat = beat;
    this.config = config;
    this.backend = backend;
    this.sessions = new Sessions(stateDirectory.resolve(SESSIONS), clock, backend.access());
    this.identity =
        new ConsoleIdentity(backend.node(), config, stateDirectory.resolve(CERTIFICATE));
    var _ =
        thread.scheduleWithFixedDelay(
            this::look, 0, BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Answers an authorized call for a login link. Blocks, as the next two methods do. */
  ApiReply loginLink(ApiCall call) {
    return CompletableFuture.supplyAsync(() -> link(call), thread).join();
  }

  ApiReply description() {
    return CompletableFuture.supplyAsync(this::describe, thread).join();
  }

  ApiReply endSessions() {
    return CompletableFuture.supplyAsync(this::endAll, thread).join();
  }

  /** Opens or closes the port asynchronously, after the cluster's setting has changed. */
  void adapt() {
    thread.execute(this::look);
  }

  private ApiReply describe() {
    boolean enabled = backend.access().get().enabled();
    look();
    List<String> urls =
        open.stream()
            .flatMap(now ->
                identity.allHosts(now.certificate()).stream()
                    .map(host -> "https://" + host + ":" + now.server().port() + "/"))
            .toList();
    String fingerprint = open.map(now -> ConsoleIdentity.fingerprint(now.certificate())).orElse("");
    String problem = config.opening() == NodeConfig.Opening.NEVER ? NEVER : lastTrouble;
    return ApiReply.ok(
        new NodeConsole(
            backend.node(),
            enabled,
            urls,
            fingerprint,
            problem,
            open.map(now -> now.certificate().publicPem())));
  }

  private ApiReply link(ApiCall call) {
    if (config.opening() == NodeConfig.Opening.NEVER) {
      return ApiReply.failed(
          DaemonError.CONSOLE_UNAVAILABLE,
          backend.node() + " has no console: " + NEVER,
          Fix.advice("use another node, or remove that line and restart the daemon"));
    }
    try {
      ConsoleRequest request = call.read(ConsoleRequest.class);
      Open now = opened();
      List<String> hosts = identity.hosts(now.certificate(), request.reachedAt(), ownLinks());
      Sessions.Granted link = sessions.link(call.user(), call.groups().isEmpty());
      String rest = ":" + now.server().port() + "/#" + link.secret();
      List<String> links = hosts.stream().map(host -> "https://" + host + rest).toList();
      return ApiReply.ok(
          new ConsoleLink(
              links.getFirst(),
              links.subList(1, links.size()),
              link.pass().until(),
              ConsoleIdentity.fingerprint(now.certificate()),
              backend.node(),
              call.user(),
              backend.role(call).orElse(AccessRole.VIEWER)));
    } catch (IllegalArgumentException e) {
      return ApiReply.malformed(e);
    } catch (IOException e) {
      return ApiReply.failed(
          DaemonError.CONSOLE_UNAVAILABLE,
          "the console of " + backend.node() + " cannot be started: " + e.getMessage(),
          Fix.advice("fix the cause and try again; restart the daemon if you change had.yaml"));
    }
  }

  private ApiReply endAll() {
    int ended = sessions.endAll();
    shut();
    look();
    return ApiReply.ok(new ConsoleClosed(backend.node(), ended, open.isPresent()));
  }

  /** Runs periodically, because the address may appear later and the certificate may be renewed. */
  private void look() {
    boolean permanent =
        switch (config.opening()) {
          case ALWAYS -> true;
          case ON_REQUEST -> backend.access().get().enabled();
          case NEVER -> {
            sessions.endAll();
            yield false;
          }
        };
    if (!sessions.anyLeft() && !permanent) {
      shut();
      lastTrouble = "";
      return;
    }
    try {
      opened();
      lastTrouble = "";
    } catch (IOException | RuntimeException e) {
      String trouble = String.valueOf(e.getMessage());
      if (!trouble.equals(lastTrouble)) {
        LOG.warn("web console: {}; retrying", trouble);
      }
      lastTrouble = trouble;
    }
  }

  private List<String> ownLinks() {
    var own = backend.definitions().get().nodes().get(backend.node());
    return own == null ? List.of() : own.links();
  }

  /** Opens the port if necessary, and loads the current certificate. */
  private Open opened() throws IOException {
    ServerCertificate certificate = identity.certificate(ownLinks());
    if (open.isEmpty()) {
      ConsoleServer server =
          ConsoleServer.open(config.address(), certificate, backend, sessions, beat, serial);
      LOG.info("the web console is listening on port {}", server.port());
      open = Optional.of(new Open(server, certificate));
    } else if (!open.get().certificate().certificate().equals(certificate.certificate())) {
      open.get().server().show(certificate);
      open = Optional.of(new Open(open.get().server(), certificate));
    }
    return open.get();
  }

  private void shut() {
    open.ifPresent(was -> {
      serial.stopAll();
      was.server().close();
      LOG.info("the console is closed");
    });
    open = Optional.empty();
  }

  /** Sessions stay valid for the next daemon. */
  @Override
  public void close() {
    thread.execute(this::shut);
    thread.shutdown();
    try {
      if (!thread.awaitTermination(FAREWELL.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.debug("the console is still closing");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
