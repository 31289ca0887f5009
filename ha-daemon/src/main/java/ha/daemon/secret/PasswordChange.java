package ha.daemon.secret;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.FencePasswordChange;
import ha.api.FencePasswordChanged;
import ha.api.FencePasswordChanged.OnNode;
import ha.api.NodeSecrets.Trial;
import ha.api.NodeStatus;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.SecretStep;
import ha.core.call.DaemonError;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.message.Fix;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Changes a fence device's password on all nodes. Every node stores the new password next to the
 * old one before the device is changed, and deletes the old one only after a successful login.
 * After an interruption, each node therefore has the valid password and can identify it. Without
 * quorum, only this node gets the password.
 */
record PasswordChange(NodeName self, NodeRequests nodes) {

  FencePasswordChanged run(FencePasswordChange wanted) throws Refusal {
    DeviceId device = wanted.device();
    ClusterStatus status = nodes.status();
    // A witness never uses fence devices and must not have their passwords.
    List<NodeName> without =
        Stream.concat(wanted.without().stream(), status.witnesses().stream()).distinct().toList();
    boolean quorum = status.quorum().held();
    List<NodeName> present =
        quorum ? NodeRequests.takingPart(status, without, "password") : onlyThisNode(wanted);
    propose(wanted, present);
    if (wanted.atDevice()) {
      changeAtDevice(device, present);
    }
    SortedMap<NodeName, Trial> trials = all(present, node -> new SecretStep.TryPassword(device));
    if (trials.values().stream().noneMatch(Trial::works)) {
      throw nobodyGetsIn(wanted, present, trials);
    }
    List<NodeName> works = present.stream().filter(node -> trial(trials, node).works()).toList();
    SortedMap<NodeName, Trial> taken = all(works, node -> new SecretStep.TakePassword(device));
    return new FencePasswordChanged(
        device,
        present.stream()
            .map(node -> {
              Trial trial = trial(taken.containsKey(node) ? taken : trials, node);
              String detail = trial.works() ? trial(trials, node).detail() : trial.detail();
              return new OnNode(node, trial.works(), detail);
            })
            .toList(),
        status.nodes().stream()
            .map(NodeStatus::name)
            .filter(node -> !quorum && !node.equals(self) && !status.witnesses().contains(node))
            .toList());
  }

  /** Quorum may depend on a fence that needs this password. */
  private List<NodeName> onlyThisNode(FencePasswordChange wanted) throws Refusal {
    if (wanted.atDevice()) {
      throw new Refusal(
          RequestError.NO_LEADER,
          "the cluster has no quorum, so --at-device would lock the other nodes out of the device",
          Fix.hactl("fence", "password", wanted.device())
              .after("set the password on the device yourself, then run"));
    }
    return List.of(self);
  }

  private void propose(FencePasswordChange wanted, List<NodeName> present) throws Refusal {
    byte[] password = wanted.password().getBytes(StandardCharsets.UTF_8);
    Map<NodeName, String> letterboxes = nodes.letterboxes(present, new SecretStep.Look());
    try {
      for (NodeName node : present) {
        String letter = SecretEncryption.seal(letterboxes.getOrDefault(node, ""), password);
        nodes.ask(node, new SecretStep.ProposePassword(wanted.device(), letter, wanted.atDevice()));
      }
    } catch (Refusal e) {
      drop(wanted.device(), present);
      throw e;
    }
  }

  /** Changes the password from the first node that can reach the device. */
  private void changeAtDevice(DeviceId device, List<NodeName> present) throws Refusal {
    StringBuilder why = new StringBuilder();
    for (NodeName node : present) {
      Trial trial = one(node, new SecretStep.ChangeAtDevice(device));
      if (trial.works() || trial.unknown()) {
        return; // The nodes test which password is valid.
      }
      why.append(why.isEmpty() ? "" : "; ").append(node).append(": ").append(trial.detail());
    }
    drop(device, present);
    throw new Refusal(
        DaemonError.PASSWORD_NOT_VERIFIED,
        device + " did not accept the new password: " + why,
        Fix.hactl("fence", "test", "NODE"));
  }

  private Refusal nobodyGetsIn(
      FencePasswordChange wanted, List<NodeName> present, SortedMap<NodeName, Trial> trials) {
    StringBuilder why = new StringBuilder();
    trials.forEach((node, trial) ->
        why.append(why.isEmpty() ? "" : "; ").append(node).append(": ").append(trial.detail()));
    if (wanted.atDevice()) {
      // Keep both passwords, because the device may apply the change late.
      return new Refusal(
          Kind.TIMED_OUT,
          DaemonError.PASSWORD_NOT_VERIFIED,
          "no node can log in to " + wanted.device() + " with the new password yet: " + why,
          Fix.advice(
              "all nodes keep both passwords and use the one that works; repeat the command"));
    }
    drop(wanted.device(), present);
    return new Refusal(
        DaemonError.PASSWORD_NOT_VERIFIED,
        "no node can log in to " + wanted.device() + " with this password: " + why,
        Fix.advice(
            "nothing was changed; set the password on the device first, or add --at-device"));
  }

  private void drop(DeviceId device, List<NodeName> present) {
    all(present, node -> new SecretStep.DropPassword(device));
  }

  private static Trial trial(SortedMap<NodeName, Trial> said, NodeName node) {
    return said.getOrDefault(node, new Trial(false, true, "was not asked"));
  }

  /** Runs a step on the nodes in parallel. */
  private SortedMap<NodeName, Trial> all(List<NodeName> whom, Function<NodeName, SecretStep> step) {
    SortedMap<NodeName, Trial> said = new TreeMap<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Map<NodeName, CompletableFuture<Trial>> asked = new TreeMap<>();
      for (NodeName node : whom) {
        asked.put(node, CompletableFuture.supplyAsync(() -> one(node, step.apply(node)), threads));
      }
      asked.forEach((node, answer) -> said.put(node, answer.join()));
    }
    return said;
  }

  private Trial one(NodeName node, SecretStep step) {
    try {
      return nodes.ask(node, step).trial().orElse(new Trial(true, false, ""));
    } catch (Refusal e) {
      ApiError error = e.error();
      return new Trial(false, error.kind() == Kind.TIMED_OUT, error.message());
    }
  }
}
