package ha.agents.executor;

import ha.agents.AttributeSink;
import ha.agents.Calls;
import ha.model.NodeName;
import ha.model.plan.PlannedAction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/**
 * A daemon that starts a process and runs a script that takes for ever, and waits to be killed.
 * Arguments: its directory, the script.
 */
final class DoomedDaemon {
  private DoomedDaemon() {}

  public static void main(String[] arguments) throws Exception {
    Path directory = Path.of(arguments[0]);
    try (Executor executor =
        new Executor(
            new ExecutorSettings(
                Calls.agents(directory),
                new NodeName("alice"),
                AttributeSink.NONE,
                directory,
                ExecutorSettings.USUAL_LIMIT,
                order -> true,
                PlannedAction.Operation::parameters,
                result -> note(directory, result)))) {
      PlainOrders processes = new PlainOrders("process", Map.of("command", "sleep 3600"));
      executor.run(processes.of("web", 1, "start", "web", Duration.ZERO));
      executor.run(
          new PlainOrders("ocf:test:Slow", Map.of()).of("slow", 1, "start", "slow", Duration.ZERO));
      new CountDownLatch(1).await();
    }
  }

  private static void note(Path directory, OperationResult result) {
    if (result instanceof OperationResult.Finished finished) {
      try {
        Files.writeString(
            directory.resolve("done-" + finished.request().operationId()), result.toString());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
