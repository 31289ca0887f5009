package ha.agents.executor;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.Observer;
import ha.agents.ResourceAgent;
import ha.agents.SecretParameters;
import ha.agents.Watch;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a watch on each active resource, and forwards its events. Thread-safe. */
final class ResourceWatches {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceWatches.class);

  private final Consumer<ExecutorEvent> noticed;
  private final Map<ResourceId, Watch> watches = new TreeMap<>();
  private boolean closed;

  ResourceWatches(Consumer<ExecutorEvent> noticed) {
    this.noticed = noticed;
  }

  /** Starts a watch at the first result that shows the resource as active. */
  void begin(ResourceAgent agent, AgentCall call, AgentResult result) {
    boolean active = result instanceof Ok || result instanceof Promoted;
    boolean tells =
        switch (call.operation()) {
          case START, MONITOR, PROMOTE, DEMOTE, MIGRATE_FROM -> true;
          case STOP, FORCE_STOP, NOTIFY, MIGRATE_TO, RELOAD, VALIDATE -> false;
        };
    ResourceId resource = call.resource();
    if (result instanceof AgentResult.NotRunning && call.interval().isZero()) {
      end(resource); // No stop follows a probe, and the next start needs a new watch.
    }
    synchronized (this) {
      if (!active || !tells || closed || watches.containsKey(resource)) {
        return;
      }
    }
    ResourceObserver observer = new ResourceObserver(call);
    try {
      Watch begun = agent.watch(call, observer);
      synchronized (this) {
        if (!observer.over) {
          watches.put(resource, begun);
        }
      }
    } catch (RuntimeException e) {
      LOG.error(
          "Bug: the agent of {} cannot watch the resource for changes; regular monitoring"
              + " continues",
          resource,
          e);
    }
  }

  void end(ResourceId resource) {
    Watch watch;
    synchronized (this) {
      watch = watches.remove(resource);
    }
    if (watch != null) {
      watch.close();
    }
  }

  void close() {
    List<ResourceId> all;
    synchronized (this) {
      closed = true;
      all = List.copyOf(watches.keySet());
    }
    all.forEach(this::end);
  }

  synchronized List<ResourceId> instances(ResourceId resource) {
    return watches.keySet().stream().filter(id -> id.base().equals(resource.base())).toList();
  }

  void nodeIsOff(NodeName node) {
    List<Watch> all;
    synchronized (this) {
      all = List.copyOf(watches.values());
    }
    all.forEach(watch -> watch.nodeIsOff(node));
  }

  /** Receives the events of one resource's watch. */
  private final class ResourceObserver implements Observer {
    private final ResourceId resource;
    private final AgentCall call;
    private boolean over;

    ResourceObserver(AgentCall call) {
      this.resource = call.resource();
      this.call = call;
    }

    @Override
    public void ended(AgentResult result) {
      synchronized (ResourceWatches.this) {
        over = true;
        watches.remove(resource);
      }
      AgentResult masked = SecretParameters.masked(result, call.parameters());
      noticed.accept(new ExecutorEvent.Noticed(resource, call.agent(), masked));
    }

    @Override
    public void changed() {
      boolean counts;
      synchronized (ResourceWatches.this) {
        counts = !over && !closed;
      }
      if (counts) {
        noticed.accept(new ExecutorEvent.Changed(resource));
      }
    }
  }
}
