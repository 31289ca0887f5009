package ha.daemon.secret;

import ha.api.ClusterStatus;
import ha.api.MailSetup;
import ha.api.MailTested;
import ha.api.NodeSecrets.Trial;
import ha.api.Refusal;
import ha.api.SecretStep;
import ha.core.call.DaemonError;
import ha.model.NodeName;
import ha.model.definition.AlertDefinition;
import ha.model.definition.MailServer.MailTls;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Carries out a {@link MailSetup}. No node stores anything until the test has passed on all. */
record MailChange(NodeName self, NodeRequests nodes) {
  MailTested run(MailSetup setup) throws Refusal {
    requireConsistent(setup);
    ClusterStatus status = nodes.status();
    List<NodeName> all = NodeRequests.takingPart(status, setup.without(), "mail settings");
    Map<NodeName, String> letters = new TreeMap<>(nodes.letterboxes(all, new SecretStep.Look()));
    letters.replaceAll((_, key) -> SecretEncryption.seal(key, Json.bytes(setup)));
    Function<NodeName, SecretStep> test =
        node ->
            new SecretStep.TryMail(
                letters.getOrDefault(node, ""), status.cluster(), nodes.author());

    // One node goes first, because several wrong passwords can lock the account.
    SortedMap<NodeName, String> results = send(List.of(self), test);
    results.putAll(send(all.stream().filter(node -> !node.equals(self)).toList(), test));
    for (Map.Entry<NodeName, String> letter : letters.entrySet()) {
      var _ = nodes.ask(letter.getKey(), new SecretStep.StoreMail(letter.getValue()));
    }
    return new MailTested(results);
  }

  private static void requireConsistent(MailSetup setup) throws Refusal {
    AlertDefinition.BySmtp mail = setup.mail();
    if (mail.user().isPresent() != setup.password().isPresent()
        || (mail.user().isPresent() && mail.server().tls() == MailTls.NONE)) {
      throw Refusal.invalid(
          "a login needs a user, a password and TLS", "set all three, or omit the login");
    }
    if (!mail.passwordFile()
            .equals(mail.user().map(user -> MailSetup.passwordFile(mail.server(), user)))
        || !mail.caFile().equals(setup.certificates().map(MailSetup::caFile))) {
      throw Refusal.invalid(
          "the file names do not belong to this account and these certificates",
          "use hactl alerts setup");
    }
    if (setup.password().filter(text -> !text.matches("[^\\r\\n]{0,1023}\\S")).isPresent()) {
      throw Refusal.invalid(
          "the password is empty, too long, or not a single line",
          "use at most 1024 characters, without white space at the end");
    }
  }

  /** Runs the tests in parallel, so that the request's duration does not grow with the cluster. */
  private SortedMap<NodeName, String> send(List<NodeName> some, Function<NodeName, SecretStep> test)
      throws Refusal {
    SortedMap<NodeName, CompletableFuture<Trial>> trials = new TreeMap<>();
    for (NodeName node : some) {
      trials.put(
          node,
          CompletableFuture.supplyAsync(
              () -> trial(node, test.apply(node)), Thread::startVirtualThread));
    }
    SortedMap<NodeName, String> results = new TreeMap<>();
    for (Map.Entry<NodeName, CompletableFuture<Trial>> each : trials.entrySet()) {
      Trial trial = each.getValue().join();
      if (!trial.works()) {
        throw new Refusal(
            DaemonError.MAIL_TEST_FAILED,
            "the test mail from " + each.getKey() + " failed: " + trial.detail(),
            Fix.advice("nothing was changed; fix the cause, and repeat the command"));
      }
      results.put(each.getKey(), trial.detail());
    }
    return results;
  }

  private Trial trial(NodeName node, SecretStep test) {
    try {
      return nodes.ask(node, test).trial().orElseThrow();
    } catch (Refusal e) {
      return new Trial(false, true, e.error().message());
    }
  }
}
