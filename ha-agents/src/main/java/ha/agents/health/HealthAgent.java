package ha.agents.health;

import ha.agents.ActiveMark;
import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentSettings;
import ha.agents.AgentTable;
import ha.agents.ParameterValues;
import ha.agents.ResourceAgent;
import ha.agents.WrongParameter;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Monitors the node's disk space, load and memory. Runs as a clone. */
public final class HealthAgent implements ResourceAgent {
  private static final String DISK = "#health-disk";
  private static final String LOAD = "#health-load";
  private static final String MEMORY = "#health-memory";
  private static final List<String> ATTRIBUTES = List.of(DISK, LOAD, MEMORY);
  private static final Pattern STALLED = Pattern.compile("some avg10=[0-9.]+ avg60=([0-9.]+)");

  static final AgentMetadata METADATA = AgentTable.of("health");

  private final ActiveMark mark;
  private final Path proc;

  public HealthAgent(AgentSettings settings, Path proc) {
    this.mark = new ActiveMark(settings, "health");
    this.proc = proc;
  }

  /** The parsed parameters. */
  private record Wanted(
      List<Path> disks,
      HealthColor.Limits free,
      HealthColor.Limits load,
      HealthColor.Limits memory) {
    static Wanted of(AgentCall call) {
      ParameterValues values = ParameterValues.of(METADATA, call);
      List<String> disks = List.of(values.need("disks").strip().split("[,\\s]+"));
      if (!disks.stream().allMatch(d -> d.startsWith("/") && d.indexOf('\0') < 0)) {
        throw new WrongParameter("parameter 'disks': expected absolute paths");
      }
      return new Wanted(
          disks.stream().map(Path::of).toList(),
          HealthColor.Limits.parse("disk-free", values.need("disk-free"), false),
          HealthColor.Limits.parse("load", values.need("load"), true),
          HealthColor.Limits.parse("memory-pressure", values.need("memory-pressure"), true));
    }
  }

  @Override
  public AgentDescription describe() {
    return METADATA;
  }

  @Override
  public AgentResult start(AgentCall call) {
    AgentResult looked = look(call);
    return looked instanceof Ok ? mark.set(call) : looked;
  }

  @Override
  public AgentResult stop(AgentCall call) {
    if (mark.isSet(call)) {
      ATTRIBUTES.forEach(name -> call.attributes().set(name, Optional.empty()));
    }
    return mark.clear(call);
  }

  @Override
  public AgentResult monitor(AgentCall call) {
    return mark.isSet(call) ? look(call) : AgentResult.NOT_RUNNING;
  }

  @Override
  public AgentResult reload(AgentCall call) {
    return monitor(call);
  }

  @Override
  public AgentResult validate(AgentCall call) {
    Wanted.of(call);
    return AgentResult.OK;
  }

  @Override
  public void forecast(AgentCall call) {
    ATTRIBUTES.forEach(name -> call.attributes().set(name, Optional.of(HealthColor.GREEN.word())));
  }

  /** A value that cannot be measured gets no attribute, instead of being reported as green. */
  private AgentResult look(AgentCall call) {
    Wanted wanted = Wanted.of(call);
    SortedMap<String, Optional<HealthColor>> colours = new TreeMap<>();
    colours.put(DISK, disks(wanted));
    colours.put(LOAD, load(wanted));
    colours.put(MEMORY, memory(wanted));
    colours.forEach((name, color) -> call.attributes().set(name, color.map(HealthColor::word)));
    return AgentResult.OK;
  }

  private static Optional<HealthColor> disks(Wanted wanted) {
    Optional<HealthColor> worst = Optional.empty();
    for (Path disk : wanted.disks()) {
      try {
        FileStore store = Files.getFileStore(disk);
        double share = 100.0 * store.getUsableSpace() / Math.max(1, store.getTotalSpace());
        HealthColor color = HealthColor.below(share, wanted.free());
        worst = worst.filter(w -> w.compareTo(color) >= 0).or(() -> Optional.of(color));
      } catch (IOException e) {
        return Optional.of(HealthColor.RED);
      }
    }
    return worst;
  }

  private Optional<HealthColor> load(Wanted wanted) {
    try {
      String[] figures = Files.readString(proc.resolve("loadavg")).split(" ", -1);
      int processors = Runtime.getRuntime().availableProcessors();
      return Optional.of(
          HealthColor.above(Double.parseDouble(figures[1]) / processors, wanted.load()));
    } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  private Optional<HealthColor> memory(Wanted wanted) {
    try {
      Matcher some = STALLED.matcher(Files.readString(proc.resolve("pressure/memory")));
      return some.find()
          ? Optional.of(HealthColor.above(Double.parseDouble(some.group(1)), wanted.memory()))
          : Optional.empty();
    } catch (IOException | NumberFormatException e) {
      return Optional.empty();
    }
  }
}
