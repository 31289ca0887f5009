package ha.fencing.device;

import ha.model.Durations;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.ParameterKeys;
import ha.model.detection.TimesInForce;
import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads a definition's parameters as {@code devices.keys} declares them, and collects everything
 * that is wrong, so that a person sees all problems at once. A reader is used by one thread.
 */
public final class DeviceParameters {

  private final FenceDeviceDefinition definition;
  private final Path directory;
  private final Keys keys;
  private final NavigableMap<String, String> left;
  private final List<String> problems = new ArrayList<>();

  /** A reader of {@code definition}; relative file names start from {@code directory}. */
  public DeviceParameters(FenceDeviceDefinition definition, Path directory) {
    this.definition = definition;
    this.directory = directory;
    this.keys = ParameterKeys.ofDevice(definition.agent());
    this.left = new TreeMap<>(keys.withCurrentNames(definition.parameters()));
  }

  /** What devices may be told, by agent. */
  public static Map<String, Keys> tables() {
    return ParameterKeys.DEVICES;
  }

  /** The value, or what usually holds; empty where there is neither, or after a problem. */
  public Optional<String> text(String name) {
    Key key = keys.get(name);
    Optional<String> written = Optional.ofNullable(left.remove(name)).map(String::strip);
    if (key.required() && written.orElse("").isEmpty()) {
      problem("'" + name + "' is missing: " + key.meaning());
      return Optional.empty();
    }
    Optional<String> read = written.flatMap(key.kind()::readKindly);
    if (written.isPresent() && read.isEmpty()) {
      problem("'" + name + "' is '" + written.get() + "'; expected " + key.kind().expected());
    }
    return read.or(key::usual);
  }

  /** The whole number of a parameter that has a default. */
  public int number(String name) {
    return Integer.parseInt(text(name).orElseThrow());
  }

  /** The length of time of a parameter that has a default. */
  public Duration duration(String name) {
    return Durations.parse(text(name).orElseThrow());
  }

  /** Whether a parameter with a default says yes. */
  public boolean flag(String name) {
    return Boolean.parseBoolean(text(name).orElseThrow());
  }

  /** One of an enum's constants, of a parameter that has a default. */
  public <E extends Enum<E>> E word(String name, Class<E> type) {
    return Spelling.constant(type, text(name).orElseThrow());
  }

  /**
   * The parameter {@code margin}: what is added to the time after which a node is certainly reset.
   *
   * @param lease how long a node may act without being heard of; no margin may be shorter
   */
  public Duration margin(Duration lease) {
    Duration least = lease.plus(TimesInForce.CLOCKS);
    Duration usual = Durations.max(least, FenceDeviceDefinition.DEFAULT_MARGIN);
    Duration margin = text("margin").map(Durations::parse).orElse(usual);
    if (margin.compareTo(least) < 0) {
      problem(
          "'margin' is '"
              + Durations.text(margin)
              + "'; expected "
              + Durations.text(least)
              + " or more");
    }
    return margin;
  }

  /** A file, relative to the definitions' directory unless absolute. */
  public Optional<Path> file(String name) {
    return text(name).map(this::resolve);
  }

  /** Where a file name in the definition points to. */
  public Path resolve(String name) {
    return directory.resolve(name).normalize();
  }

  /** What is not declared; taking it away from the unknown ones. */
  public NavigableMap<String, String> takeRest() {
    NavigableMap<String, String> rest = new TreeMap<>(left);
    left.clear();
    return rest;
  }

  /** Adds a problem, preceded by where the definition stands. */
  public void problem(String text) {
    problems.add(DeviceFactories.where(definition) + text);
  }

  /** Everything wrong, unknown parameters included. */
  public List<String> problems() {
    List<String> all = new ArrayList<>(problems);
    for (String name : left.keySet()) {
      all.add(DeviceFactories.where(definition) + unknown(name, keys.names()));
    }
    return all;
  }

  /** Says that a parameter does not exist, with the nearest one that does. */
  public static String unknown(String name, Collection<String> known) {
    return "unknown parameter '"
        + name
        + "'; "
        + Spelling.nearest(name, known)
            .map(nearest -> "did you mean '" + nearest + "'?")
            .orElse("valid parameters: " + String.join(", ", known));
  }
}
