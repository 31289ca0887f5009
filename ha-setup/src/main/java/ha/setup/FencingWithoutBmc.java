package ha.setup;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.setup.ClusterYaml.YamlChange;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import ha.setup.preflight.SoftdogFence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Configures the fencing of a joining server with outlets or watchdogs. */
record FencingWithoutBmc(
    JoinSettings settings, ClusterYaml cluster, HostFacts here, HostFacts there) {
  /** A reason to refuse the server before anything is changed. */
  Optional<PreflightIssue> obstacle() throws SetupFailure {
    Optional<String> former = cluster.formerName();
    if (former.isPresent()) {
      return refusal(
          "without a BMC, the new server needs the name of the old one, which its fence device"
              + " uses",
          "on the new server, run: hostnamectl set-hostname " + former.get());
    }
    Definitions definitions = NodeAdmission.read(cluster.read());
    if (!isConfigured(definitions) && definitions.servers().size() > 1) {
      return refusal(
          "the setup adds a third server only with a BMC",
          "add it manually; see docs/guides/operations/nodes.md");
    }
    return softdogs().findFirst().filter(_ -> !settings.allowsSoftdog()).map(SoftdogFence::refusal);
  }

  private Stream<PreflightIssue> softdogs() {
    return Stream.of(here, there)
        .filter(_ -> settings.fencing() == FenceMethod.WATCHDOG)
        .flatMap(host -> SoftdogFence.check(host.name(), host.watchdogs()).stream());
  }

  private static Optional<PreflightIssue> refusal(String cause, String remedy) {
    return Optional.of(PreflightIssue.refuses(SetupCode.JOIN_REFUSED, cause, remedy));
  }

  private boolean isConfigured(Definitions definitions) {
    return definitions.nodes().containsKey(new NodeName(there.name()));
  }

  /** The configuration with the joining server. A replaced server keeps its devices. */
  YamlChange configuration(List<String> links, OutletQuestions outlets, Instant now)
      throws SetupFailure {
    String before = cluster.read();
    Definitions definitions = NodeAdmission.read(before);
    // The text must stay valid until both servers have their devices.
    String text =
        NodeYaml.withNode(NodeYaml.withFencing(before, false), definitions, there.name(), links);
    if (FenceMethod.of(definitions, there.name()).isPresent()) {
      return new YamlChange(before, NodeYaml.withLinks(before, there.name(), links));
    } else if (settings.fencing() == FenceMethod.OUTLETS) {
      text = outlets.addTo(text, here.name(), there.name());
    } else if (settings.nas().isPresent()) {
      text = settings.nas().get().addedTo(text, now);
    }
    return new YamlChange(before, NodeYaml.withFencing(text, true));
  }
}
