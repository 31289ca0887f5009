package ha.daemon.runtime.agent;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.vm.CheckedHost;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A host with libvirt and Xen, whose files are in memory. */
final class SpareHost implements CheckedHost {
  final Map<String, String> files =
      new HashMap<>(
          Map.of(
              "/proc/meminfo",
              "MemTotal:       16777216 kB\nMemAvailable:    8388608 kB\n",
              "/iso/a.iso",
              "",
              "/sys/class/net/br0",
              ""));
  String accelerator = "kvm";
  int dryRuns;
  boolean hung;

  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    List<String> words = command.arguments();
    if (hung) {
      return new CommandOutcome.Expired("", List.of(), List.of());
    }
    String output = "";
    if (words.contains("domxml-to-native") || words.contains("-N")) {
      dryRuns++;
      if (files.getOrDefault(words.getLast(), "").contains("virtoi")) {
        return new CommandOutcome.Exited(
            1,
            "error: XML error: Invalid value for attribute 'bus' in element 'target': 'virtoi'.",
            Duration.ZERO);
      }
    } else if (words.getLast().startsWith("'capabilities'")) {
      output =
          "<capabilities><guest><arch name='x86_64'><domain type='"
              + accelerator
              + "'/></arch></guest></capabilities>\n=end-of-query==end-of-query=";
    } else if (words.contains("info")) {
      output =
          """
          total_memory           : 16384
          free_memory            : 8192
          xen_commandline        : placeholder dom0_mem=2G
          """;
    } else if (words.contains("-v")) {
      output =
          """
          Name  ID  Mem VCPUs\tState\tTime(s)  UUID  Reason-Code\tSecurity Label
          Domain-0  0  2048  1  r-----  197.7 00000000-0000-0000-0000-000000000000  -  -
          """;
    }
    return new CommandOutcome.Exited(0, output, Duration.ZERO);
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.ofNullable(files.get(path));
  }

  @Override
  public void write(String path, String text) {
    files.put(path, text);
  }

  @Override
  public void delete(String path) {
    files.remove(path);
  }

  @Override
  public List<String> list(String directory) {
    return files.keySet().stream().filter(path -> path.startsWith(directory)).toList();
  }
}
