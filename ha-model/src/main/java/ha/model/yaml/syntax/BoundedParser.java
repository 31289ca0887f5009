package ha.model.yaml.syntax;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** Rejects oversized or deeply nested input before any recursive code processes it. */
final class BoundedParser extends ParserImpl {
  /** Far deeper than any real configuration, and safe for recursion. */
  private static final int DEEPEST = 40;

  /** Counted after aliases are resolved. Reading this many values takes 100 MiB. */
  static final long MAX_VALUES = 250_000;

  /** A scalar is one event. A list or mapping also has an end event. */
  private static final long MAX_EVENTS = 2 * MAX_VALUES;

  private int depth;
  private int documents;
  private long events;

  BoundedParser(LoadSettings settings, String text) {
    super(settings, new StreamReader(settings, text));
  }

  @Override
  public Event next() {
    Event event = super.next();
    switch (event.getEventId()) {
      case DocumentStart -> documents++;
      case MappingStart, SequenceStart -> depth++;
      case MappingEnd, SequenceEnd -> depth--;
      case Alias, Scalar, Comment, DocumentEnd, StreamStart, StreamEnd -> {}
    }
    if (++events > MAX_EVENTS) {
      throw new OutOfBounds(
          FindingCode.CONFIG_TOO_LARGE,
          event,
          "the file has more than " + MAX_VALUES + " values",
          "",
          "use templates and defaults, or divide the resources among several clusters");
    }
    if (documents > 1) {
      throw new OutOfBounds(
          FindingCode.CONFIG_SYNTAX,
          event,
          "a second YAML document starts here",
          "one document per file",
          "remove the line '---', or move the rest to another file");
    }
    if (depth > DEEPEST) {
      throw new OutOfBounds(
          FindingCode.CONFIG_TOO_LARGE,
          event,
          "values are nested more than " + DEEPEST + " levels deep",
          "",
          "");
    }
    return event;
  }

  /** Aborts parsing when a limit is exceeded. */
  static final class OutOfBounds extends YamlEngineException {
    private static final long serialVersionUID = 1L;

    final FindingCode code;
    final transient Event event;
    final String expected;
    final String fix;

    private OutOfBounds(
        FindingCode code, Event event, String message, String expected, String fix) {
      super(message);
      this.code = code;
      this.event = event;
      this.expected = expected;
      this.fix = fix;
    }
  }
}
