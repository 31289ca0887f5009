package ha.fencing.device;

import ha.model.Durations;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.ParameterKeys;
import ha.model.detection.ActiveTimeouts;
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
 * Reads a device's parameters as declared in {@code devices.keys}. It collects all problems, so
 * that they can be reported together. Not thread-safe.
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

  /** The declared parameters, by agent. */
  public static Map<String, Keys> tables() {
    return ParameterKeys.DEVICES;
  }

  /** The configured value if it is valid, otherwise the default, if any. Records any problem. */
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

  /** Reads an integer parameter, which must have a default. */
  public int number(String name) {
    return Integer.parseInt(text(name).orElseThrow());
  }

  /** Reads a duration parameter, which must have a default. */
  public Duration duration(String name) {
    return Durations.parse(text(name).orElseThrow());
  }

  /** Reads a boolean parameter, which must have a default. */
  public boolean flag(String name) {
    return Boolean.parseBoolean(text(name).orElseThrow());
  }

  /** Reads an enum parameter, which must have a default. */
  public <E extends Enum<E>> E word(String name, Class<E> type) {
    return Spelling.constant(type, text(name).orElseThrow());
  }

  /**
   * Reads {@code margin}, the extra wait before a node is considered reset by its watchdog.
   *
   * @param lease the membership lease; the margin must cover it plus clock drift
   */
  public Duration margin(Duration lease) {
    Duration least = lease.plus(ActiveTimeouts.CLOCKS);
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

  /** Reads a path parameter, relative to the configuration directory unless absolute. */
  public Optional<Path> file(String name) {
    return text(name).map(this::resolve);
  }

  /** Resolves a file name against the configuration directory. */
  public Path resolve(String name) {
    return directory.resolve(name).normalize();
  }

  /** Returns all unread parameters, which are then no longer reported as unknown. */
  public NavigableMap<String, String> takeRest() {
    NavigableMap<String, String> rest = new TreeMap<>(left);
    left.clear();
    return rest;
  }

  /** Records a problem, prefixed with the device's position in the configuration. */
  public void problem(String text) {
    problems.add(DeviceFactories.where(definition) + text);
  }

  /** All problems, including unknown parameters. */
  public List<String> problems() {
    List<String> all = new ArrayList<>(problems);
    for (String name : left.keySet()) {
      all.add(DeviceFactories.where(definition) + unknown(name, keys.names()));
    }
    return all;
  }

  /** Builds the message for an unknown parameter, and suggests a similar name. */
  public static String unknown(String name, Collection<String> known) {
    return "unknown parameter '"
        + name
        + "'; "
        + Spelling.nearest(name, known)
            .map(nearest -> "did you mean '" + nearest + "'?")
            .orElse("valid parameters: " + String.join(", ", known));
  }
}
