package ha.daemon.runtime.agent;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.AgentsCatalog;
import ha.agents.AttributeSink;
import ha.agents.StartForecast;
import ha.agents.command.MonoClock;
import ha.agents.executor.Executor;
import ha.agents.executor.ExecutorSettings;
import ha.agents.executor.OperationRequest;
import ha.agents.executor.OperationResult;
import ha.agents.service.UnitGuards;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.ForecastingDecider;
import ha.core.controller.state.OperationNote;
import ha.core.controller.state.OrphanedResource;
import ha.daemon.runtime.host.NodeHost;
import ha.daemon.runtime.loop.Loop;
import ha.daemon.runtime.loop.WorkThread;
import ha.fencing.watchdog.RealTimePriority;
import ha.host.domain.TypedVms;
import ha.host.domain.VmRenderer;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.TaskScheduler;
import ha.host.view.HostView;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Definitions;
import ha.model.ledger.LastingAttributes;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.PromotionScore;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.read.AgentCatalog;
import ha.policy.whatif.LookAhead;
import ha.vm.ssh.SshWatch;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs agents for the core and posts their results. */
public final class AgentAdapter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AgentAdapter.class);

  private final NodeName node;
  private final HostView view = new HostView(MonoClock.SYSTEM);
  private final Executor executor;

  /** Calls the executor, whose queue scans must not delay heartbeats. */
  private final WorkThread requests;

  private final AgentCatalog catalog;
  private final StartForecast goodStarts;
  private final ReloadableParameters reloadable;
  private final StartParameters startParameters;
  private final OperationJournal journal;
  private final ArrivalJournal arrivals;
  private final Consumer<CoreEvent> loop;

  /** Platform threads: a validation reads files, and that can hang. */
  private final ThreadPoolExecutor validating =
      new ThreadPoolExecutor(
          4,
          4,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("prerequisites-", 0).factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private volatile Optional<MonoTime> guestDeadline = Optional.empty();
  private volatile Predicate<InetAddress> narrowLinks = _ -> false;
  private final Prerequisites prerequisites;
  private final CopySearch copies;
  private final UnitGuardTask unitGuards;
  private final AtomicReference<Optional<Definitions>> newest =
      new AtomicReference<>(Optional.empty());

  /**
   * Kills operations that an earlier daemon left running, then accepts requests.
   *
   * @param fatal called on an unexpected exception
   * @throws IOException if the leftover operations cannot be determined
   */
  public AgentAdapter(
      NodeConfig config, NodeHost host, Loop core, DaemonTasks tasks, Consumer<Throwable> fatal)
      throws IOException {
    this.node = config.node();
    this.loop = core::post;
    this.requests = new WorkThread(RealTimePriority.threads("requests"), fatal);
    AgentSettings settings =
        settings(config, host)
            .with(
                new ClusterFacts(
                    config.node(),
                    core::call,
                    core::state,
                    () -> guestDeadline,
                    newest::get,
                    view,
                    address -> narrowLinks.test(address)));
    settings
        .journal()
        .endLeftovers()
        .forEach(
            left -> LOG.warn("killed processes that the previous daemon left running: {}", left));
    Agents agents = host.agents(settings, config.agentDirectory());
    catalog = AgentsCatalog.withoutScripts(agents);
    goodStarts = new StartForecast(agents);
    reloadable = new ReloadableParameters(agents);
    startParameters =
        new StartParameters(config.runDirectory().resolve("agents").resolve("started-with"));
    journal = new OperationJournal(config.runDirectory().resolve("agents").resolve("unfinished"));
    arrivals = new ArrivalJournal(config.runDirectory().resolve("agents").resolve("arriving"));
    List<OrphanedResource> leftovers = startParameters.leftovers();
    loop.accept(new CoreEvent.Inherited(journal.interrupted(), leftovers));
    prerequisites =
        new Prerequisites(
            need -> validations().validate(need),
            vmChecks(settings, host, core),
            validating,
            loop,
            TaskScheduler.shared());
    executor =
        new Executor(
            new ExecutorSettings(
                agents,
                config.node(),
                new Attributes(loop),
                config.directory(),
                ExecutorSettings.USUAL_LIMIT,
                request -> request.withoutLeader() || core.hasLease(request.term()),
                startParameters::parametersOf,
                this::told),
            request -> journal.beginning(request.action()));
    executor.inherit(leftovers.stream().map(OrphanedResource::resource).toList());
    executor.inherit(arrivals.expected());
    copies =
        new CopySearch(
            new CopySearch.SearchedNode(
                node, view, settings.commands(), prerequisites::need, executor::search),
            tasks);
    unitGuards = unitGuards(settings, host, tasks);
  }

  private UnitGuardTask unitGuards(AgentSettings settings, NodeHost host, DaemonTasks tasks) {
    return new UnitGuardTask(
        node,
        UnitGuards.of(host.root(), settings),
        resource -> prerequisites.need(resource).isPresent(),
        tasks);
  }

  /** Where this node's agents keep their files. */
  public static AgentSettings settings(NodeConfig config, NodeHost host) {
    AgentSettings local =
        AgentSettings.of(
            config.runDirectory().resolve("agents"), config.stateDirectory().resolve("log"));
    return local.withCommands(host.commands(local.journal()));
  }

  /** Follows a new configuration. Returns immediately. */
  public void configure(Definitions definitions) {
    newest.set(Optional.of(definitions));
    validating.execute(() -> {
      synchronized (newest) {
        newest.get().map(VmStorageResources::of).ifPresent(executor::vmStorage);
        newest.get().ifPresent(prerequisites::use);
      }
    });
  }

  private VmChecks vmChecks(AgentSettings settings, NodeHost host, Loop core) {
    return new VmChecks(
        host.storage(settings.commands(), "", view),
        settings.runDirectory().resolve("checks"),
        need -> TypedVms.of(core.state()).record(need.parameters()).map(VmRenderer::render),
        loop);
  }

  public AttributeSink attributes() {
    return new Attributes(loop);
  }

  public HostView hostView() {
    return view;
  }

  /** Sets the test of whether the link to a peer's address drops packets of its full MTU. */
  public void setLinkProbe(Predicate<InetAddress> dropsLargePackets) {
    narrowLinks = dropsLargePackets;
  }

  private Validations validations() {
    return new Validations(executor, node);
  }

  /** The parameters that this node's agents accept. The catalog runs no programs. */
  public AgentCatalog catalog() {
    return catalog;
  }

  /** A decider that predicts the attributes that agents set after a start. */
  public Decider previewDecider() {
    return new ForecastingDecider(
        (definitions, snapshot, at) ->
            new LookAhead(definitions, at, goodStarts::attributes).plan(snapshot),
        goodStarts::attributes);
  }

  /** The missing prerequisites that this node's agents find within a short timeout. */
  public List<Lack> missingPrerequisites(NodeNeeds needs) {
    return prerequisites.preview(needs, validations());
  }

  /** Queues a call to the executor. Calls run in order. */
  public void withExecutor(Consumer<Executor> what) {
    requests.execute(() -> what.accept(executor));
  }

  /** Live migrations wait briefly for a check of their login, and for its repair. */
  public void checkBeforeMigrations(SshWatch logins) {
    executor.beforeMigration(() -> {
      try {
        logins.prepare();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** A live migration may activate the resource on this node. */
  public void expectMigration(ResourceId resource) {
    requests.execute(() -> {
      arrivals.expect(resource);
      copies.mayRun(resource);
      executor.inherit(List.of(resource));
    });
  }

  public void run(OperationRequest request) {
    requests.execute(() -> {
      if (!request.action().key().recurs()) {
        copies.mayRun(request.action().resource());
        Thread.startVirtualThread(() -> reloadable.ask(request.action().agent()));
      }
      executor.run(request);
    });
  }

  private void told(OperationResult result) {
    CoreEvent event =
        switch (result) {
          case OperationResult.Forcing f ->
              new CoreEvent.StopForced(f.request().action().resource(), f.why());
          case OperationResult.Found f -> new CoreEvent.FoundRunning(f.resource());
          case OperationResult.Lingering l ->
              new CoreEvent.OperationRemarked(
                  new OperationNote.Unusual(
                      l.request().action().resource(),
                      "stop",
                      "the guest has not finished its shutdown; the cluster keeps waiting"));
          case OperationResult.Excused e ->
              new CoreEvent.OperationRemarked(
                  new OperationNote.TimedOut(e.request().action().resource(), e.result().reason()));
          case OperationResult.Finished f ->
              new CoreEvent.OperationEnded(Optional.of(f.request().operationId()), noted(f));
          case OperationResult.Refused r ->
              new CoreEvent.OperationEnded(Optional.of(r.request().operationId()), r.record());
          case OperationResult.Unsolicited u ->
              new CoreEvent.OperationEnded(Optional.empty(), u.record());
        };
    if (result instanceof OperationResult.Finished f) {
      prerequisites.ended(f.request().action(), f.result(), () -> loop.accept(event));
      copies.ended(f.request().action(), f.result());
      if (f.request().action().key().probes() && UnitGuards.applyTo(f.request().action().agent())) {
        unitGuards.runSoon();
      }
    } else {
      loop.accept(event);
    }
  }

  /** Posts any note about the operation, then returns its history record. */
  private OperationRecord noted(OperationResult.Finished end) {
    PlannedAction.Operation action = end.request().action();
    Optional.of(end.remark())
        .filter(remark -> !remark.isEmpty())
        .or(() -> FailureOutput.of(end.result(), end.output()))
        .map(text -> new OperationNote.Unusual(action.resource(), action.operation(), text))
        .ifPresent(remark -> loop.accept(new CoreEvent.OperationRemarked(remark)));
    startParameters.ended(action, end.result());
    journal.ended(end.record());
    arrivals.ended(end.record());
    return reloadable.noted(action, startParameters.checked(action, end.record()));
  }

  /**
   * In a cluster shutdown, or late in a host shutdown, all guests must get the request to shut down
   * immediately.
   */
  public synchronized void shuttingDown(MonoTime deadline) {
    guestDeadline =
        guestDeadline.filter(known -> known.before(deadline)).or(() -> Optional.of(deadline));
    withExecutor(Executor::removeLimit);
  }

  public void cancelQueued() {
    requests.execute(() ->
        executor.cancelQueued(
            "this node's lease (its permission to run operations) changed before the operation"
                + " could start"));
  }

  @Override
  public void close() {
    requests.finish(Duration.ZERO);
    validating.shutdownNow();
    prerequisites.close();
    copies.close();
    executor.close();
  }

  /** Posts the attributes that agents set. */
  private record Attributes(Consumer<CoreEvent> loop) implements AttributeSink {
    @Override
    public void set(String name, Optional<String> value) {
      loop.accept(new CoreEvent.AttributeSet(name, value));
    }

    @Override
    public void order(NodeName node, String name, Optional<String> value, boolean lasting) {
      loop.accept(
          new CoreEvent.AttributeOrdered(
              node, lasting ? LastingAttributes.named(name) : name, value));
    }

    @Override
    public void promotionScore(ResourceId resource, Optional<Score> score) {
      loop.accept(
          new CoreEvent.AttributeSet(
              PromotionScore.attribute(resource), score.map(Score::toString)));
    }
  }
}
