package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands includes, {@code @host} conditions, {@code $NAME} parameters and loops, as described in
 * keepalived.conf(5) under "Advanced configuration". A file with conditions is read once per host.
 */
final class KeepalivedPreprocessor {
  /** The host of a file that has no conditions. */
  static final String ANY_HOST = "";

  /** The second host of a file whose conditions name only one. */
  static final String OTHER_HOST = "other-node";

  private static final int MAX_DEPTH = 32;
  private static final int MAX_HOSTS = 32;
  private static final int MAX_LINE_LENGTH = 1 << 16;

  /** Bounds time and memory: the cost of a line is its length plus {@link #LINE_COST}. */
  private static final long MAX_COST = 16 << 20;

  private static final int LINE_COST = 128;

  private static final Pattern CONDITION = Pattern.compile("(?s)@(\\^?)(\\S+)\\s*(.*)");
  private static final Pattern DEFINITION = Pattern.compile("(?s)\\$([A-Za-z_]\\w*)=(.*)");
  private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\{(\\w+)\\}|(\\w+)(?=\\s|$))");
  private static final Pattern LOOP = Pattern.compile("(?s)~(SEQx?|LST)\\(([^)]*)\\)\\s*(.*)");
  private static final Pattern INCLUDE = Pattern.compile("include[rmwba]?\\s+(.+)");

  private final InputStatements statements;
  private final IncludedFiles files;
  private final SourcePosition start;
  private final String text;
  private final Set<String> hosts = new LinkedHashSet<>();
  private final Set<String> unread = new LinkedHashSet<>();
  private long cost;

  /** A parameter's value, and its definition if the file has one. */
  private record Parameter(String value, Optional<InputStatement> definition) {}

  KeepalivedPreprocessor(
      InputStatements statements, IncludedFiles files, SourcePosition start, String text) {
    this.statements = statements;
    this.files = files;
    this.start = start;
    this.text = text;
  }

  /** The whole configuration as each host sees it. */
  SequencedMap<String, KeepalivedBlock> byHost() {
    // The first pass only finds the host names. It must not report anything.
    new Pass(ANY_HOST, new InputStatements(new Notes()), Optional.empty()).run();
    SequencedMap<String, KeepalivedBlock> views = new LinkedHashMap<>();
    if (hosts.isEmpty()) {
      views.put(ANY_HOST, view(ANY_HOST));
    }
    while (!views.keySet().containsAll(hosts)) {
      for (String host : List.copyOf(hosts)) {
        views.computeIfAbsent(host, this::view);
      }
      if (hosts.size() == 1) {
        hosts.add(OTHER_HOST);
      }
    }
    return views;
  }

  /** The includes that could not be read, each with its position and the reason. */
  Set<String> unread() {
    return unread;
  }

  private KeepalivedBlock view(String host) {
    KeepalivedParser parser = new KeepalivedParser(statements, start);
    new Pass(host, statements, Optional.of(parser)).run();
    return parser.finish();
  }

  private void spend(SourcePosition at, int length, int depth) {
    cost += length + LINE_COST;
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException(
          at + ": an include or a parameter refers to itself, or is nested too deeply");
    }
    if (cost > MAX_COST || length > MAX_LINE_LENGTH) {
      throw new IllegalArgumentException(
          at
              + ": the configuration is too large after includes, parameters and loops are"
              + " expanded");
    }
  }

  /** One reading of the file for one host. */
  private final class Pass {
    private final String host;
    private final InputStatements input;
    private final Optional<KeepalivedParser> parser;
    private final Map<String, Parameter> parameters = new HashMap<>();

    Pass(String host, InputStatements input, Optional<KeepalivedParser> parser) {
      this.host = host;
      this.input = input;
      this.parser = parser;
    }

    void run() {
      define("_HASH", "#");
      define("_BANG", "!");
      if (!host.equals(ANY_HOST)) {
        define("_INSTANCE", host);
      }
      file(start.file(), text, 0);
    }

    private void define(String name, String value) {
      parameters.put(name, new Parameter(value, Optional.empty()));
    }

    private void file(String name, String content, int depth) {
      List<String> lines = content.lines().map(KeepalivedParser::withoutComment).toList();
      int next = 0;
      while (next < lines.size()) {
        SourcePosition at = new SourcePosition(name, next + 1, 1);
        List<String> parts = new ArrayList<>(List.of(lines.get(next++)));
        boolean definition = parts.getFirst().matches("(@\\S+\\s+)?\\$\\w+=.*");
        while (definition && parts.getLast().endsWith("\\") && next < lines.size()) {
          String part = parts.removeLast();
          parts.add(part.substring(0, part.length() - 1).strip());
          parts.add(lines.get(next++));
        }
        line(at, String.join("\n", parts), depth);
      }
    }

    private void line(SourcePosition at, String line, int depth) {
      spend(at, line.length(), depth);
      Matcher condition = CONDITION.matcher(line);
      Matcher definition = DEFINITION.matcher(line);
      Matcher loop = LOOP.matcher(line);
      Matcher include = INCLUDE.matcher(line);
      if (condition.matches()) {
        condition(at, condition, depth);
      } else if (definition.matches()) {
        // The value is not part of the statement, because it may be a password.
        var statement = new InputStatement(at, "", List.of("$" + definition.group(1)));
        parameters.put(
            definition.group(1),
            new Parameter(definition.group(2).strip(), Optional.of(input.add(statement))));
      } else if (loop.matches()) {
        for (var values :
            KeepalivedLoops.passes(at, loop.group(1), substitute(at, loop.group(2)))) {
          values.forEach(this::define);
          line(at, loop.group(3), depth + 1);
        }
      } else if (REFERENCE.matcher(line).results().anyMatch(r -> isDefined(r.group()))) {
        expand(at, line, depth);
      } else if (include.matches()) {
        include(at, include.group(1).replaceAll("^[\"']|[\"']$", ""), depth);
      } else {
        parser.ifPresent(p -> p.line(at, line));
      }
    }

    private void condition(SourcePosition at, Matcher condition, int depth) {
      String name = condition.group(2);
      hosts.add(substitute(at, name));
      if (hosts.size() > MAX_HOSTS || hosts.contains(ANY_HOST)) {
        throw new IllegalArgumentException(
            at
                + ": the conditions in the file must refer to between 1 and "
                + MAX_HOSTS
                + " hosts");
      }
      var statement =
          input.add(new InputStatement(at, "", List.of("@" + condition.group(1) + name)));
      if (substitute(at, name).equals(host) == condition.group(1).isEmpty()) {
        input.handled(statement);
        line(at, condition.group(3), depth + 1);
      }
    }

    private boolean isDefined(String reference) {
      return parameters.containsKey(reference.replaceAll("[${}]", ""));
    }

    /** The lines of a multi-line value are expanded one by one, as they may define parameters. */
    private void expand(SourcePosition at, String line, int depth) {
      for (String part : substitute(at, line).split("\n")) {
        line(at, part.strip(), depth + 1);
      }
    }

    private String substitute(SourcePosition at, String line) {
      return REFERENCE
          .matcher(line)
          .replaceAll(reference -> {
            Parameter parameter = parameters.get(reference.group().replaceAll("[${}]", ""));
            if (parameter == null) {
              return Matcher.quoteReplacement(reference.group());
            }
            spend(at, parameter.value().length(), 0);
            parameter.definition().ifPresent(input::handled);
            return Matcher.quoteReplacement(parameter.value());
          });
    }

    private void include(SourcePosition at, String pattern, int depth) {
      InputStatement statement = input.add(new InputStatement(at, "", List.of("include", pattern)));
      Map<String, String> found = Map.of();
      String problem = "no file matches";
      try {
        found = files.read(at.file(), pattern.replace("${_PWD}/", ""));
      } catch (IOException e) {
        problem = "cannot read " + e.getMessage();
      }
      if (found.isEmpty()) {
        unread.add(at + ": " + statement.shown() + ": " + problem);
        input.toDo(statement, problem, "copy the included files to this path, and import again");
        return;
      }
      input.changed(statement, "imported " + String.join(", ", found.keySet()), "");
      found.forEach((name, content) -> file(name, content, depth + 1));
    }
  }
}
