package ha.daemon.alert;

import static ha.daemon.alert.AlertScene.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ha.api.AlertMessage;
import ha.api.Mailbox;
import ha.model.ResourceId;
import ha.model.plan.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A rejected message does not block later ones, and no alert is dropped silently. */
class RejectedAlertsTest {
  private static final String NOTICE = "WARNING: alerts for recipient pager were dropped";

  @TempDir private Path directory;

  private AlertScene scene() {
    return new AlertScene(directory, "{mail: root}");
  }

  private static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "vm" + i).toList();
  }

  private static List<String> resources(AlertScene scene) {
    return scene.taken.stream()
        .flatMap(message -> message.alerts().stream())
        .flatMap(alert -> alert.resource().stream())
        .map(ResourceId::base)
        .toList();
  }

  private static Optional<DeliveryException> invalidIf(boolean rejected) {
    return rejected ? Optional.of(DeliveryException.invalid("status 400")) : Optional.empty();
  }

  private static void rejects(AlertScene scene, Predicate<AlertMessage> which) {
    scene.errors = (_, message) -> invalidIf(which.test(message));
  }

  @Test
  void mailThatMissesAnAddressIsReportedButNotRepeated() throws InterruptedException {
    try (AlertScene mail = new AlertScene(directory.resolve("mail"), "{mail: root}")) {
      mail.receipt = Receipt.incomplete("no route");
      mail.fails("web");
      mail.pass(120);
      assertThat(mail.offered).hasSize(1);
      assertThat(mail.failing.get(AlertScene.ALICE)).endsWith("no route");
      assertThat(mail.recordedDeliveries).isEmpty();

      mail.receipt = Receipt.of("handed over");
      mail.fails("db");
      mail.pass(10);
      assertThat(mail.failing).isEmpty();
    }
  }

  @Test
  void aMessageThatIsTooLongIsSplit() throws InterruptedException {
    try (AlertScene scene = scene()) {
      rejects(scene, message -> message.text().length() > 2000);
      names(72).forEach(scene::fails);
      scene.pass(15);

      assertThat(resources(scene)).isEqualTo(names(72));
      assertThat(scene.failing).isEmpty();
    }
  }

  @Test
  void anAlertThatIsTooLongIsShortened() throws InterruptedException {
    try (AlertScene scene = scene()) {
      rejects(scene, message -> message.text().length() > 300);
      scene.failsWith("web", scene.wall(), "x".repeat(500));
      scene.pass(4);

      assertThat(resources(scene)).containsExactly("web");
      assertThat(scene.taken.getFirst().text()).endsWith("(shortened; see hactl status)");
    }
  }

  @Test
  void anAlertThatIsAlwaysRejectedIsDroppedLoggedAndAnnounced() throws InterruptedException {
    try (AlertScene scene = scene();
        Log log = new Log()) {
      rejects(scene, message -> message.text().contains("poison"));
      scene.fails("poison");
      scene.pass(10);
      assertThat(scene.failing.get(ALICE)).endsWith("status 400");
      List.of("a", "poison2", "b").forEach(scene::fails);
      scene.pass(30);

      assertThat(resources(scene)).containsExactly("a", "b");
      assertThat(scene.told().getLast()).isEqualTo(NOTICE + " (at least 2 alerts in total)");
      assertThat(log.lines).anyMatch(line -> line.matches(".*dropped 'monitor of poison2 .* 400"));
      assertThat(scene.failing).isEmpty();
    }
  }

  @Test
  void anErrorOfUnknownCauseDoesNotBlockLaterAlertsEither() throws InterruptedException {
    try (AlertScene scene = scene()) {
      scene.takes = (_, message) -> !message.text().contains("poison");
      List.of("a", "poison", "b").forEach(scene::fails);
      scene.pass(30);

      assertThat(resources(scene)).containsExactly("a", "b");
      assertThat(scene.told().getLast()).startsWith(NOTICE);
    }
  }

  @Test
  void aRecipientThatRejectsEverythingLosesNothingAndKeepsTheOrder() throws InterruptedException {
    try (AlertScene scene = scene()) {
      rejects(scene, _ -> true);
      names(30).forEach(scene::fails);
      scene.pass(40);
      assertThat(scene.offered).hasSizeLessThan(110);
      rejects(scene, _ -> false);
      scene.skip(60);
      scene.pass(10);

      assertThat(resources(scene)).isEqualTo(names(30));
      assertThat(scene.taken).hasSizeLessThan(35).noneMatch(m -> m.text().contains("shortened"));
    }
  }

  @Test
  void aLimitOfOneRequestPerSecondDoesNotStopTheSplitting() throws InterruptedException {
    try (AlertScene scene = scene()) {
      Set<Instant> used = ConcurrentHashMap.newKeySet();
      scene.errors =
          (_, message) ->
              used.add(scene.wall())
                  ? invalidIf(message.alerts().size() > 2 || message.text().contains("vm3 "))
                  : Optional.of(DeliveryException.busy("status 429", Duration.ofSeconds(1)));
      names(8).forEach(scene::fails);
      scene.pass(60);

      assertThat(resources(scene)).containsExactly("vm0", "vm1", "vm2", "vm4", "vm5", "vm6", "vm7");
    }
  }

  @Test
  void aRequestedPauseIsKeptByAllNodes() throws InterruptedException {
    try (AlertScene scene = scene()) {
      scene.errors = (_, _) -> Optional.of(DeliveryException.busy("429", Duration.ofSeconds(30)));
      scene.fails("web");
      scene.pass(30);
      assertThat(scene.offered).hasSize(1);
      scene.pass(5);
      assertThat(scene.offered).hasSize(2);
    }
  }

  @Test
  void aRelayedMessageIsSplitToo() throws InterruptedException {
    try (AlertScene scene = scene()) {
      scene.errors =
          (from, message) ->
              from.equals(ALICE)
                  ? Optional.of(DeliveryException.unreached("no route"))
                  : invalidIf(message.alerts().size() > 3);
      names(12).forEach(scene::fails);
      scene.pass(5);

      assertThat(resources(scene)).isEqualTo(names(12));
      assertThat(scene.failing.get(ALICE)).endsWith("no route");
    }
  }

  @Test
  void theEndOfAProblemIsTheLastWordEvenIfItOvertookTheStart() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{mail: root, after: 1s}")) {
      AtomicInteger ends = new AtomicInteger();
      rejects(
          scene,
          message ->
              (message.alerts().getFirst().over() ? ends.incrementAndGet() : ends.get()) == 0);
      scene.problems = AlertingTest.problem(Problem.Severity.ERROR, "web is down");
      scene.pass(5);
      scene.problems = List.of();
      scene.pass(20);

      assertThat(scene.told()).endsWith("ERROR: web is down", "RESOLVED: web is down");
    }
  }

  @Test
  void randomOutagesLoseOnlyTheAlertsThatAreRejected() throws InterruptedException {
    try (AlertScene scene = scene()) {
      Random random = new Random(39);
      scene.errors =
          (_, message) ->
              random.nextInt(3) == 0
                  ? Optional.of(DeliveryException.busy("429", Duration.ofSeconds(1)))
                  : invalidIf(message.alerts().size() > 4 || message.text().contains("7 on bob"));
      for (String name : names(50)) {
        scene.fails(name);
        scene.pass(random.nextInt(2));
      }
      scene.pass(100);

      assertThat(resources(scene))
          .isEqualTo(names(50).stream().filter(name -> !name.endsWith("7")).toList());
    }
  }

  @Test
  void expiredAlertsAreLoggedAndAnnouncedOnce() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{mail: root, give-up: 1min}");
        Log log = new Log()) {
      scene.errors = (_, _) -> Optional.of(DeliveryException.unreached("down"));
      scene.fails("expiring");
      scene.pass(5);
      scene.skip(60);
      scene.pass(5);
      scene.skip(120);
      scene.pass(5);
      scene.errors = (_, _) -> Optional.empty();
      scene.skip(60);
      scene.pass(10);

      assertThat(scene.told()).containsExactly(NOTICE + " (at least 1 alert in total)");
      assertThat(log.lines).anyMatch(line -> line.matches(".*of expiring .* within 1min"));
    }
  }

  @Test
  void anOverflowIsLoggedAndAnnounced() throws InterruptedException {
    try (AlertScene scene = scene();
        Log log = new Log()) {
      scene.stop(AlertScene.BOB);
      scene.stop(AlertScene.CAROL);
      scene.fails("overflowing");
      names(Mailbox.MAX_ENTRIES).forEach(scene::fails);
      for (int i = 0; i < 60; i++) {
        scene.pass(1);
        scene.skip(60);
      }

      assertThat(resources(scene)).isEqualTo(names(Mailbox.MAX_ENTRIES));
      assertThat(scene.told()).containsOnlyOnce(NOTICE + " (at least 1 alert in total)");
      assertThat(log.lines).anyMatch(line -> line.matches(".*of overflowing .* are pending"));
    }
  }

  private static final class Log extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger("had");
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();

    Log() {
      start();
      logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
      lines.add(event.getFormattedMessage());
    }

    @Override
    public void close() {
      logger.detachAppender(this);
    }
  }
}
