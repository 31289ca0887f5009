package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.Agents;
import ha.agents.AttributeSink;
import ha.agents.Calls;
import ha.agents.SecretParameters;
import ha.agents.executor.OperationResult.Finished;
import ha.agents.executor.OperationResult.Unsolicited;
import ha.model.NodeName;
import ha.model.plan.PlannedAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secrets that a program prints never appear in an agent's result. */
class SecretsInResultsTest {
  private static final String ENVIRONMENT = "DB_PASSWORD='CANARY one'";

  @TempDir Path directory;
  private final BlockingQueue<OperationResult> results = new LinkedBlockingQueue<>();

  private Executor starting(String agent, Map<String, String> parameters) {
    Agents agents = Calls.agents(directory);
    Executor executor =
        new Executor(
            new ExecutorSettings(
                agents,
                new NodeName("alice"),
                AttributeSink.NONE,
                agents.settings().runDirectory(),
                ExecutorSettings.USUAL_LIMIT,
                _ -> true,
                PlannedAction.Operation::parameters,
                results::add));
    executor.run(new PlainOrders(agent, parameters).of("1", 1, "start", "db", Duration.ZERO));
    return executor;
  }

  private <T> T next(Class<T> type) throws InterruptedException {
    return type.cast(results.poll(60, TimeUnit.SECONDS));
  }

  @Test
  void aFailedCommandIsReportedWithoutItsSecrets() throws InterruptedException {
    String start = "sh -c 'echo $DB_PASSWORD and $2 refused; exit 1' sh --password CANARY2";
    Map<String, String> parameters =
        Map.of("start", start, "stop", "true", "monitor", "false", "environment", ENVIRONMENT);
    try (var _ = starting("exec", parameters)) {
      Finished failed = next(Finished.class);

      assertThat(failed.result().reason()).endsWith("<masked> and <masked> refused");
      assertThat(failed.result().reason() + failed.output()).doesNotContain("CANARY");
    }
  }

  @Test
  void theLastWordsOfAProcessAreReportedWithoutItsSecrets()
      throws IOException, InterruptedException {
    Path run = Files.createFile(directory.resolve("run-on"));
    String command = "sh -c 'echo bad $DB_PASSWORD; while [ -e " + run + " ]; do sleep .05; done'";
    try (var _ = starting("process", Map.of("command", command, "environment", ENVIRONMENT))) {
      assertThat(next(Finished.class).result()).isEqualTo(AgentResult.OK);
      Files.delete(run);

      assertThat(next(Unsolicited.class).result().reason()).endsWith("bad <masked>");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          start       | db --password=CANARY              | no CANARY!       | no <masked>!
          start       | [db, --password, "CAN ARY"]       | no CAN ARY       | no <masked>
          start       | db '--password=CAN ARY'           | no CAN ARY       | no <masked>
          start       | sh -c 'TOKEN=CANARY; db'          | no CANARY        | no <masked>
          start       | curl -H 'Authorization: Bearer CANARY' | no CANARY   | no <masked>
          ready       | http://app:CANARY@localhost/      | no CANARY        | no <masked>
          environment | A=b PGPASSWORD=CAN\\ ARY          | no CAN ARY       | no <masked>
          environment | TOKEN=CANARY SECRET=ARY2          | no CANARY2       | no <masked>
          password    | CANARY                            | no CANA…         | no <masked>…
          password    | CANARY                            | …NARY is wrong   | …<masked> is wrong
          password    | ask                               | no <masked>      | no <masked>
          user        | app                               | got passwd=other | got passwd=<masked>
          user        | app                               | password: wrong  | password: wrong
          environment | USE_TOKEN=1                       | exit code 1      | exit code 1
          start       | db --password-file /etc/pw        | no /etc/pw       | no /etc/pw
          """)
  void secretsAreRecognizedInEveryForm(String name, String value, String text, String expected) {
    assertThat(SecretParameters.masked(text, Map.of(name, value))).isEqualTo(expected);
  }
}
