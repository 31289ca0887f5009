package ha.agents.clusterfs;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentSettings;
import ha.agents.Observer;
import ha.agents.ResourceAgent;
import ha.agents.ResourceNotes;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import ha.agents.Watch;
import ha.agents.WrongParameter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Registers the cluster with O2CB. The state is read from the kernel, not from a tool. */
public final class O2cbAgent implements ResourceAgent {
  private final AgentSettings settings;
  private final O2cbKernel kernel;

  /** The name of the started cluster. A probe must find it even if the parameters have changed. */
  private final ResourceNotes remembered;

  private final Path scratch;

  public O2cbAgent(AgentSettings settings, Path system) {
    this.settings = settings;
    this.kernel = new O2cbKernel(system);
    this.scratch = settings.runDirectory().resolve("o2cb-beats");
    this.remembered = new ResourceNotes(settings.runDirectory().resolve("o2cb"));
  }

  @Override
  public AgentDescription describe() {
    return O2cbParameters.METADATA;
  }

  @Override
  public AgentResult validate(AgentCall call) throws InterruptedException {
    WrongParameter.refuse(O2cbParameters.problem(call));
    String cluster = O2cbParameters.cluster(call).orElseThrow();
    Answer listed = new ToolRun(call).read("o2cb", "list-cluster", cluster, "--oneline");
    return switch (listed) {
      case Answer.Lost lost -> lost.result();
      case Answer.Exited exited when exited.ok() -> AgentResult.OK;
      case Answer.Exited exited ->
          AgentResult.invalid(
              "cluster '" + cluster + "' is not in /etc/ocfs2/cluster.conf of this node");
    };
  }

  @Override
  public AgentResult monitor(AgentCall call) {
    Optional<String> cluster = known(call);
    if (cluster.isEmpty()) {
      return AgentResult.invalid(O2cbParameters.problem(call).orElse("parameter 'cluster'"));
    }
    try {
      List<String> registered = kernel.registered();
      if (!registered.contains(cluster.get())) {
        return new NotRunning(
            registered.isEmpty() ? "" : "cluster '" + registered.getFirst() + "' is registered");
      }
      return missing(cluster.get(), call.node().value())
          .<AgentResult>map(AgentResult::failed)
          .orElse(AgentResult.OK);
    } catch (IOException e) {
      return new Unknown("cannot read the O2CB state from the kernel: " + e.getMessage());
    }
  }

  /** The reason why a registered cluster is unusable, if any. */
  private Optional<String> missing(String cluster, String self) throws IOException {
    String stack = kernel.stack();
    if (!stack.equals(O2cbKernel.OWN)) {
      return Optional.of("the cluster stack of OCFS2 is '" + stack + "', not 'o2cb'");
    }
    List<String> nodes = kernel.nodes(cluster);
    return nodes.contains(self)
        ? Optional.empty()
        : Optional.of(
            "cluster '"
                + cluster
                + "' has the nodes "
                + nodes
                + " but not this node, '"
                + self
                + "'; correct /etc/ocfs2/cluster.conf");
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    WrongParameter.refuse(O2cbParameters.problem(call));
    String cluster = O2cbParameters.cluster(call).orElseThrow();
    try {
      AgentResult loaded = load(call);
      if (!(loaded instanceof Ok)) {
        return loaded;
      }
      List<String> others = new ArrayList<>(kernel.registered());
      others.remove(cluster);
      if (!others.isEmpty()) {
        return AgentResult.failed(
            "cluster '"
                + others.getFirst()
                + "' is already registered, and O2CB supports only one cluster");
      }
      remembered.put(call.resource(), cluster);
      // Register even if already registered, to apply the current cluster.conf.
      AgentResult registered = run(call, "o2cb", "register-cluster", cluster);
      if (!(registered instanceof Ok)) {
        return registered;
      }
      if (kernel.regions(cluster).isEmpty()) {
        kernel.set(cluster, O2cbParameters.settings(call));
      }
    } catch (IOException e) {
      return AgentResult.failed("O2CB cannot be set up: " + e.getMessage());
    }
    return monitor(call);
  }

  private AgentResult load(AgentCall call) throws IOException, InterruptedException {
    AgentResult result = AgentResult.OK;
    if (!kernel.hasNodeManager() || kernel.stack().isEmpty()) {
      result =
          AgentResult.inOrder(
              () -> run(call, "modprobe", "configfs"),
              () -> run(call, "modprobe", "ocfs2_stack_o2cb"),
              () -> run(call, "modprobe", "ocfs2"));
    }
    if (result instanceof Ok && !kernel.hasConfigfs()) {
      result = run(call, "mount", "-t", "configfs", "configfs", "/sys/kernel/config");
    }
    if (result instanceof Ok) {
      kernel.useStack(O2cbKernel.OWN);
    }
    return result;
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    Optional<String> cluster = known(call);
    try {
      if (cluster.isEmpty() || !kernel.registered().contains(cluster.get())) {
        remembered.forget(call.resource());
        return AgentResult.OK;
      }
      List<String> mounts = kernel.mounts();
      List<String> regions = kernel.regions(cluster.get());
      if (!mounts.isEmpty() || !regions.isEmpty()) {
        return AgentResult.failed(
            "O2CB is in use: file systems are mounted on "
                + mounts
                + ", and the active heartbeat regions are "
                + regions
                + "; stop the file systems first (order them after this resource)");
      }
      AgentResult unregistered = run(call, "o2cb", "unregister-cluster", cluster.get());
      if (!(unregistered instanceof Ok)) {
        return unregistered;
      }
      if (kernel.registered().contains(cluster.get())) {
        return AgentResult.failed("o2cb succeeded, but the cluster is still registered");
      }
      remembered.forget(call.resource());
      return AgentResult.OK;
    } catch (IOException e) {
      return new Unknown("cannot read the O2CB state from the kernel: " + e.getMessage());
    }
  }

  /** Saves OCFS2 from waiting for a node that is confirmed off. */
  @Override
  public Watch watch(AgentCall call, Observer observer) {
    Optional<String> cluster = known(call);
    if (cluster.isEmpty()) {
      return Watch.NONE;
    }
    DepartureWatch departures =
        new DepartureWatch(
            call,
            cluster.get(),
            kernel,
            settings.cluster(),
            scratch,
            DepartureWatch.SILENCE,
            DepartureWatch.FRESH);
    departures.catchUp();
    return departures;
  }

  private Optional<String> known(AgentCall call) {
    return remembered.of(call.resource()).or(() -> O2cbParameters.cluster(call));
  }

  private static AgentResult run(AgentCall call, String... words) throws InterruptedException {
    return new ToolRun(call).change(words).result("an O2CB tool");
  }
}
