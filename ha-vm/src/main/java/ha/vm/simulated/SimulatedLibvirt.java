package ha.vm.simulated;

import ha.host.ToolText;
import ha.host.libvirt.LibvirtDriver;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedTool;
import ha.storage.simulated.ToolCall;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program {@code virsh}, with transient domains. */
public final class SimulatedLibvirt implements SimulatedTool {
  /**
   * A CPU model.
   *
   * @param usable as QEMU reports it
   * @param missingFeatures in libvirt's definition of the model, but not in the host's CPU
   */
  public record CpuModel(
      String name, String vendor, boolean usable, List<String> missingFeatures) {}

  /** A word of a batch, which may have quoted parts. */
  private static final Pattern WORD = Pattern.compile("((?:'[^']*+'|\\\\'|[^\\s'])++)");

  private static final String INVALID = "Requested operation is not valid: ";

  public final List<SimulatedDomain> domains = new ArrayList<>();
  public final List<CpuModel> cpuModels = new ArrayList<>();

  private SimulatedLibvirt() {}

  public static SimulatedLibvirt installOn(SimulatedHost host, SimulatedDomain... domains) {
    SimulatedLibvirt libvirt = new SimulatedLibvirt();
    libvirt.domains.addAll(List.of(domains));
    host.install(libvirt, LibvirtDriver.PROGRAM);
    return libvirt;
  }

  @Override
  public String run(ToolCall call) throws ToolFailure {
    return call.verb().startsWith("'")
        ? batch(call, this)
        : execute(call) + unlessQuiet(call, "\n");
  }

  private static String unlessQuiet(ToolCall call, String text) {
    return call.has("--quiet") ? "" : text;
  }

  private String execute(ToolCall call) throws ToolFailure {
    return switch (call.verb()) {
      case "echo" -> call.last();
      case "capabilities" -> "<capabilities/>\n";
      case "domcapabilities" -> domainCapabilities();
      case "hypervisor-cpu-compare" -> compareCpu(call);
      case "net-list", "domxml-to-native", "blockresize" -> "";
      case "dumpxml" -> domain(call).xml;
      case "attach-device", "update-device", "detach-device" -> {
        domain(call).changeDisk(call.input(), !call.has("detach-device"));
        yield "";
      }
      case "list" -> lines(domains, domain -> row(call, domain));
      case "domstats" ->
          lines(
              call.has("--list-active") ? domains : List.of(domain(call)),
              SimulatedLibvirt::statistics);
      case "suspend" -> {
        domain(call).paused = true;
        yield unlessQuiet(call, "Domain '" + call.last() + "' suspended\n");
      }
      case "resume" -> {
        if (!domain(call).paused) {
          throw error(
              "Failed to resume domain '" + call.last() + "'",
              INVALID + "domain is already running");
        }
        domain(call).paused = false;
        yield unlessQuiet(call, "Domain '" + call.last() + "' resumed\n");
      }
      case "qemu-agent-command", "domfsfreeze", "domfsthaw" -> askAgent(call);
      default -> throw call.unknown();
    };
  }

  /** Only the last command determines the exit code. The errors of the others are not printed. */
  static String batch(ToolCall call, SimulatedTool virsh) throws ToolFailure {
    StringBuilder output = new StringBuilder();
    String[] commands = call.last().split("; ", -1);
    for (int i = 0; i < commands.length; i++) {
      List<String> words = new ArrayList<>(call.words().subList(0, call.words().size() - 1));
      ToolText.found(WORD, commands[i])
          .map(word -> word.replace("'", "").replace('\\', '\''))
          .forEach(words::add);
      try {
        output.append(virsh.run(new ToolCall(words, "")));
      } catch (ToolFailure e) {
        if (i == commands.length - 1) {
          throw e;
        }
      }
    }
    return output.toString();
  }

  private String askAgent(ToolCall call) throws ToolFailure {
    SimulatedDomain domain = domain(call);
    if (domain.paused) {
      throw agentError(call, INVALID + "domain is not running");
    }
    if (!domain.hasAgent) {
      throw agentError(call, "Guest agent is not responding: QEMU guest agent is not connected");
    }
    if (call.has("domfsfreeze")) {
      if (domain.frozen) {
        throw agentError(call, refusalWhileFrozen("guest-fsfreeze-freeze"));
      }
      domain.frozen = true;
      return unlessQuiet(call, "Froze 2 filesystem(s)\n");
    } else if (call.has("domfsthaw")) {
      int thawed = domain.frozen ? 2 : 0;
      domain.frozen = false;
      return unlessQuiet(call, "Thawed " + thawed + " filesystem(s)\n");
    } else if (call.has("{\"execute\":\"guest-ping\"}")) {
      return "{\"return\":{}}\n";
    } else if (call.has("{\"execute\":\"guest-fsfreeze-status\"}")) {
      return "{\"return\":\"" + (domain.frozen ? "frozen" : "thawed") + "\"}\n";
    } else if (call.has("{\"execute\":\"guest-get-time\"}")) {
      if (domain.frozen) {
        throw error(refusalWhileFrozen("guest-get-time"));
      }
      return "{\"return\":1798761600000000000}\n";
    }
    throw call.unknown();
  }

  private static String refusalWhileFrozen(String command) {
    return "internal error: unable to execute QEMU agent command '%1$s': Command %1$s has been disabled: the agent is in frozen state"
        .formatted(command);
  }

  private static ToolFailure agentError(ToolCall call, String cause) {
    return switch (call.verb()) {
      case "domfsfreeze" -> error("Unable to freeze filesystems", cause);
      case "domfsthaw" -> error("Unable to thaw filesystems", cause);
      default -> error(cause);
    };
  }

  static ToolFailure error(String... lines) {
    return new ToolFailure(
        1, Stream.of(lines).map(line -> "error: " + line).toArray(String[]::new));
  }

  SimulatedDomain domain(ToolCall call) throws ToolFailure {
    String name = call.operands().get(1);
    return domains.stream()
        .filter(domain -> domain.hasNameOrId(name) || domain.uuid.equals(name))
        .findFirst()
        .orElseThrow(() -> error("failed to get domain '" + name + "'"));
  }

  private static String row(ToolCall call, SimulatedDomain domain) {
    if (call.has("--persistent")) {
      throw call.unknown();
    }
    if (call.has("--uuid")) {
      return call.has("--name") ? domain.uuid + " " + domain.name : domain.uuid;
    }
    return call.has("--name")
        ? domain.name
        : " %d   %s   %s".formatted(domain.id, domain.name, domain.paused ? "paused" : "running");
  }

  private static String statistics(SimulatedDomain domain) {
    Map<String, Long> fields = new TreeMap<>(domain.counters);
    fields.put("state.state", domain.paused ? 3L : 1L);
    fields.put("cpu.time", domain.cpuTime.toNanos());
    fields.put("vcpu.current", (long) domain.cpus);
    fields.put("balloon.maximum", domain.memoryMib << 10);
    return "Domain: '"
        + domain.name
        + "'\n"
        + lines(fields.entrySet(), field -> "  " + field.getKey() + "=" + field.getValue());
  }

  private String domainCapabilities() {
    return "<domainCapabilities><machine>pc-q35-7.2</machine><cpu><mode name='custom'>\n"
        + lines(
            cpuModels,
            model ->
                "<model usable='%s' vendor='%s'>%s</model>"
                    .formatted(model.usable() ? "yes" : "no", model.vendor(), model.name()))
        + "</mode></cpu></domainCapabilities>\n";
  }

  private String compareCpu(ToolCall call) throws ToolFailure {
    String xml = call.input();
    String file = call.value("--file");
    List<String> disabled =
        ToolText.found(Pattern.compile("policy='disable' name='([^']+)'"), xml).toList();
    if (cpuModels.stream()
        .noneMatch(model ->
            xml.contains(">" + model.name() + "<")
                && model.usable()
                && disabled.containsAll(model.missingFeatures()))) {
      throw error(
          "Failed to compare hypervisor CPU with " + file, "the CPU is incompatible with host CPU");
    }
    return "The CPU provided by hypervisor on the host is a superset of CPU described in "
        + file
        + "\n";
  }

  private static <T> String lines(Collection<T> items, Function<T, String> line) {
    return items.stream().map(item -> line.apply(item) + "\n").collect(Collectors.joining());
  }
}
