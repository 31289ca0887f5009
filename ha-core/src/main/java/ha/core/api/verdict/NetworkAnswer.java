package ha.core.api.verdict;

import ha.api.StatusProblem;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.core.api.status.GuestNetworkFailed;
import ha.core.api.status.GuestNetworkMtuDiffers;
import ha.core.api.status.UplinkLost;
import ha.model.NodeName;
import ha.model.ledger.GuestNetworks;
import ha.model.message.Fix;
import ha.model.vm.NetworkEvidence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Answers whether a VM's networks work on its server, and on those to which it would move. */
record NetworkAnswer(JudgedVm vm, List<NodeName> targets) {
  VerdictAnswer answer() {
    AnswerBuilder answer = new AnswerBuilder(VerdictQuestion.NETWORK, vm.view().at());
    vm.status().problems().stream()
        .filter(problem ->
            problem.is(UplinkLost.class) && problem.node().filter(servers()::contains).isPresent())
        .filter(problem -> problem.subject().filter(networks()::contains).isPresent())
        .map(ProblemEffects::reason)
        .forEach(answer::fault);
    missingOnTargets().filter(_ -> !answer.hasFault()).forEach(answer::fault);
    lostPackets().forEach(answer::fault);
    for (String network : networks()) {
      answer.recentEvidence(
          evidence(network) instanceof NetworkEvidence.PacketsPass pass
              ? Optional.of(pass.confirmed())
              : Optional.empty(),
          VerdictCode.NETWORK_NOT_VERIFIED.reason(
              "no test packet on " + network + " has reached a spare server",
              Fix.advice(
                  "check that " + network + " is connected to the same network on two servers")));
    }
    if (networks().isEmpty()) {
      answer.doubt(
          VerdictCode.NETWORK_NOT_VERIFIED.reason("it is on no bridge that the cluster knows"));
    }
    return answer.build();
  }

  Stream<VerdictReason> missingOnTargets() {
    return targets.stream()
        .flatMap(target ->
            vm
                .node()
                .flatMap(source -> vm.uplinks().knownLossByMove(vm.name(), source, target))
                .map(cause ->
                    VerdictCode.NETWORK_MISSING_ON_TARGET.reason(
                        target,
                        cause,
                        Fix.advice("check the bridge's port and its cable on " + target)))
                .stream());
  }

  Stream<VerdictReason> lostPackets() {
    return vm.status().problems().stream()
        .filter(this::losesPackets)
        .filter(problem -> networks().contains(problem.subject().orElseThrow()))
        .map(ProblemEffects::reason);
  }

  private boolean losesPackets(StatusProblem problem) {
    return problem.is(GuestNetworkFailed.class)
        ? evidence(problem.subject().orElseThrow()) instanceof NetworkEvidence.PacketsLost
        : problem.is(GuestNetworkMtuDiffers.class)
            && servers().contains(problem.node().orElseThrow());
  }

  private NetworkEvidence evidence(String network) {
    return new GuestNetworks(vm.view().record()).evidence(network, servers());
  }

  private Set<NodeName> servers() {
    Set<NodeName> servers = new TreeSet<>(targets);
    vm.node().ifPresent(servers::add);
    return servers;
  }

  private List<String> networks() {
    return servers().stream()
        .flatMap(node -> vm.uplinks().on(node).networksOf(vm.name()).stream())
        .distinct()
        .toList();
  }
}
