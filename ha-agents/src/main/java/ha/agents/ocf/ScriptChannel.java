package ha.agents.ocf;

import ha.agents.AgentCall;
import ha.agents.ClusterPicture;
import ha.agents.ClusterView;
import ha.agents.command.Pause;
import ha.model.NodeName;
import ha.model.Score;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a running script to the cluster through files. Forwards the attribute changes in the
 * script's journal while it runs. When an {@code .ask} file appears, writes a cluster snapshot.
 */
final class ScriptChannel {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptChannel.class);
  private static final Duration LOOK = Duration.ofMillis(40);

  private final Path journal;
  private final AgentCall call;
  private final ClusterView cluster;
  private final Thread attendant;
  private Optional<ClusterPicture> told = Optional.empty();
  private int taken;

  ScriptChannel(Path journal, AgentCall call, ClusterView cluster) {
    this.journal = journal;
    this.call = call;
    this.cluster = cluster;
    this.attendant = Thread.ofVirtual().name("attends " + call).unstarted(this::attend);
  }

  ScriptChannel begin() {
    attendant.start();
    return this;
  }

  private void attend() {
    try {
      while (true) {
        takeNew();
        answer();
        Pause.of(LOOK);
      }
    } catch (InterruptedException | ClosedByInterruptException e) {
      // The script has ended.
      return;
    } catch (IOException e) {
      LOG.error("Cannot answer the cluster queries of {}: {}", call, e.toString());
    }
  }

  /**
   * Forwards the remaining changes and deletes the files. Also works after an interrupt, which
   * occurs if the script cannot be killed.
   */
  void close() throws InterruptedException {
    boolean interrupted = Thread.interrupted();
    attendant.interrupt();
    try {
      attendant.join();
      takeNew();
      for (String suffix : List.of("", ".ask", ".view", ".xml")) {
        Files.deleteIfExists(beside(suffix));
      }
    } catch (IOException e) {
      LOG.error("Cannot read the attribute changes of {}: {}", call, e.toString());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private Path beside(String suffix) {
    return journal.resolveSibling(journal.getFileName() + suffix);
  }

  private void answer() throws IOException {
    Path question = beside(".ask");
    if (Files.exists(question)) {
      told = cluster.picture();
      Optional<ClusterPictureText> text = told.map(ClusterPictureText::new);
      PrivateFiles.replace(beside(".view"), text.map(ClusterPictureText::lines).orElse(""));
      PrivateFiles.replace(beside(".xml"), text.map(ClusterPictureText::xml).orElse(""));
      Files.deleteIfExists(question);
    }
  }

  /** Reads only complete lines, because the script may still be writing. */
  private void takeNew() throws IOException {
    if (!Files.exists(journal)) {
      return;
    }
    byte[] all = Files.readAllBytes(journal);
    int end = all.length;
    while (end > taken && all[end - 1] != '\n') {
      end--;
    }
    String fresh = new String(all, taken, end - taken, StandardCharsets.UTF_8);
    taken = end;
    fresh.lines().forEach(this::take);
  }

  /**
   * {@code KIND set NAME VALUE} or {@code KIND delete NAME}, where KIND is {@code attribute} or
   * {@code score}; {@code order set NODE LASTING NAME VALUE} or {@code order delete NODE LASTING
   * NAME}, where LASTING is 0 or 1.
   */
  private void take(String line) {
    boolean order = line.startsWith("order ");
    int names = order ? 5 : 3;
    String[] words = line.split(" ", names + 1);
    boolean sets = words.length == names + 1 && words[1].equals("set");
    if (!sets && !(words.length == names && words[1].equals("delete"))) {
      LOG.warn("{} sent an attribute change that cannot be parsed: {}", call, line);
      return;
    }
    Optional<String> value = sets ? Optional.of(words[names]) : Optional.empty();
    try {
      if (order) {
        call.attributes().order(new NodeName(words[2]), words[4], value, words[3].equals("1"));
      } else if (words[0].equals("attribute")) {
        own(words[2], value);
      } else {
        call.attributes().promotionScore(call.resource(), value.map(Score::parse));
      }
    } catch (IllegalArgumentException e) {
      LOG.warn("{} sent an invalid attribute change: {}", call, e.getMessage());
    }
  }

  /** Sets a local attribute. Also asks the leader, if another node's script has changed it. */
  private void own(String name, Optional<String> value) {
    call.attributes().set(name, value);
    if (told.filter(t -> !t.attribute(call.node(), name).equals(value)).isPresent()) {
      call.attributes().order(call.node(), name, value, false);
    }
  }
}
