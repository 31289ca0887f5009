package ha.cli;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.json.Json;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Answer;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.OperationRecord.Timing;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A test case for {@code hactl explain} in one file: the command line, its input files and the
 * expected output, each below a line {@code ---- NAME}. The cluster state uses the syntax of the
 * policy engine's scenarios.
 */
final class Puzzle {
  private static final Path ALL = Path.of("src/test/resources/ha/cli/puzzles");
  private static final String ANSWER = "answer";
  private static final String STATE = "state";
  private static final Instant AT = Instant.parse("2026-03-04T11:00:00Z");

  private final Path file;
  private final Path folder;
  private final String command;
  private final String question;
  private final String answer;
  private final TreeMap<NodeName, NodeState> nodes = new TreeMap<>();
  private boolean quorate = true;

  /** Puts the puzzle's files into {@code folder}. */
  Puzzle(String name, Path folder) throws IOException {
    this.file = ALL.resolve(name + ".txt");
    this.folder = folder;
    String text = Files.readString(file);
    int end = text.indexOf("---- " + ANSWER + "\n") + "---- answer\n".length();
    this.question = text.substring(0, end);
    this.answer = text.substring(end);
    String[] sections = question.split("(?m)^---- ");
    this.command = sections[0].strip();
    for (int i = 1; i < sections.length - 1; i++) {
      int line = sections[i].indexOf('\n');
      String title = sections[i].substring(0, line);
      String content = sections[i].substring(line + 1);
      if (title.equals(STATE)) {
        Files.write(folder.resolve("state.json"), Json.bytes(snapshot(content)));
      } else {
        Files.writeString(folder.resolve(title), content);
      }
    }
  }

  static List<String> names() throws IOException {
    try (var files = Files.list(ALL)) {
      return files.map(f -> f.getFileName().toString().replace(".txt", "")).sorted().toList();
    }
  }

  String command() {
    return command;
  }

  String answer() {
    return answer;
  }

  void rewrite(String newAnswer) throws IOException {
    Files.writeString(file, question + newAnswer);
  }

  Definitions definitions() throws IOException {
    String yaml = Files.readString(folder.resolve("cluster.yaml"));
    return new YamlReader().lenient().read("cluster.yaml", yaml).definitions().orElseThrow();
  }

  private Snapshot snapshot(String lines) throws IOException {
    Definitions definitions = definitions();
    definitions
        .nodes()
        .keySet()
        .forEach(name -> put(name, Standing.MEMBER, new TreeMap<>(), List.of(), List.of()));
    for (String line : lines.lines().toList()) {
      read(definitions, line.split(" "));
    }
    return new Snapshot(quorate, nodes, new TreeMap<>());
  }

  private void read(Definitions definitions, String[] words) {
    switch (words[0]) {
      case "quorum" -> quorate = words[1].equals("yes");
      case "node" -> node(words);
      case "runs" -> runs(definitions, words);
      case "promoted" -> {
        done(definitions, words[2], words[1], "start", OcfExitCode.OK, "");
        done(definitions, words[2], words[1], "promote", OcfExitCode.OK, "");
        done(definitions, words[2], words[1], "monitor/10s", OcfExitCode.RUNNING_PROMOTED, "");
      }
      case "at" -> {
        String why = String.join(" ", List.of(words).subList(5, words.length));
        done(definitions, words[1], words[2], words[3], Integer.parseInt(words[4]), why);
      }
      case "failures" -> failures(words);
      case "probed" -> probed(definitions);
      default -> throw new IllegalArgumentException(file + ": " + words[0]);
    }
  }

  /** {@code node bob joining promotion-disk=5}. */
  private void node(String[] words) {
    TreeMap<String, String> attributes = new TreeMap<>();
    Standing standing = Standing.MEMBER;
    for (int i = 2; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      if (equals < 0) {
        standing = Standing.valueOf(words[i].toUpperCase(Locale.ROOT));
      } else {
        attributes.put(words[i].substring(0, equals), words[i].substring(equals + 1));
      }
    }
    put(new NodeName(words[1]), standing, attributes, List.of(), List.of());
  }

  /** {@code runs web alice}; {@code runs disk bob 11s}: how often its monitor runs. */
  private void runs(Definitions definitions, String[] words) {
    String interval = words.length > 3 ? words[3] : "10s";
    done(definitions, words[2], words[1], "start", OcfExitCode.OK, "");
    done(definitions, words[2], words[1], "monitor/" + interval, OcfExitCode.OK, "");
  }

  /** {@code at alice web monitor/10s 7 port 80 does not answer}: exit code and reason. */
  private void done(
      Definitions definitions, String on, String resource, String what, int exit, String why) {
    String[] parts = what.split("/");
    Duration interval = parts.length > 1 ? Durations.parse(parts[1]) : Duration.ZERO;
    boolean probe = parts[0].equals("monitor") && interval.isZero();
    boolean promoted = exit == OcfExitCode.RUNNING_PROMOTED;
    NodeState node = node(on);
    List<OperationRecord> history = new ArrayList<>(node.history());
    history.add(
        new OperationRecord(
            new OperationKey(new ResourceId(resource), parts[0], interval),
            primitives(definitions).stream()
                .filter(p -> p.id().value().equals(resource))
                .findFirst()
                .orElseThrow()
                .agent(),
            history.size() + 1,
            new Answer(
                Status.DONE,
                exit,
                probe ? OcfExitCode.NOT_RUNNING : promoted ? exit : OcfExitCode.OK,
                why),
            Timing.of(Optional.of(AT), Optional.of(Duration.ofMillis(200)))));
    put(node.name(), node.standing(), node.attributes(), history, node.failures());
  }

  private static List<Primitive> primitives(Definitions definitions) {
    return definitions.resources().values().stream().flatMap(r -> r.primitives().stream()).toList();
  }

  /** {@code failures alice web monitor/10s 3}: fifty minutes after all else. */
  private void failures(String[] words) {
    NodeState node = node(words[1]);
    String[] parts = words[3].split("/");
    List<FailureCount> failures = new ArrayList<>(node.failures());
    failures.add(
        new FailureCount(
            new ResourceId(words[2]),
            parts[0],
            parts.length > 1 ? Durations.parse(parts[1]) : Duration.ZERO,
            Score.parse(words[4]),
            AT.plus(Duration.ofMinutes(50))));
    put(node.name(), node.standing(), node.attributes(), node.history(), failures);
  }

  /** Adds a "not running" probe for each resource that has no history on a member. */
  private void probed(Definitions definitions) {
    for (NodeState node : List.copyOf(nodes.values())) {
      for (Primitive resource : primitives(definitions)) {
        boolean known = node.history().stream().anyMatch(o -> o.resource().equals(resource.id()));
        if (node.standing() == Standing.MEMBER && !known) {
          String name = resource.id().value();
          done(definitions, node.name().value(), name, "monitor", OcfExitCode.NOT_RUNNING, "");
        }
      }
    }
  }

  private NodeState node(String name) {
    return Optional.ofNullable(nodes.get(new NodeName(name))).orElseThrow();
  }

  private void put(
      NodeName name,
      Standing standing,
      SortedMap<String, String> attributes,
      List<OperationRecord> history,
      List<FailureCount> failures) {
    nodes.put(name, new NodeState(name, standing, attributes, history, failures, false));
  }
}
