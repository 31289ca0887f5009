package ha.setup.preflight;

import ha.model.system.OptionalFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One configuration file of ifupdown, as interfaces(5) describes it. */
record InterfacesFile(Path path, List<InterfacesStanza> stanzas) {
  static final Path MAIN = Path.of("/etc/network/interfaces");

  private static final Pattern KEYWORD =
      Pattern.compile(
          "iface|mapping|auto|allow-\\S+|rename|source(-dir|-directory)?|no-auto-down|no-scripts");

  /** Other patterns would need the expansion of a shell. */
  private static final Pattern SIMPLE_PATH = Pattern.compile("[\\w./*?-]*[\\w*?-]/?");

  /**
   * A line with a keyword, and the lines up to the next one.
   *
   * @param words the words of the first line; empty for the comments at the start of a file
   * @param lines all lines, with continued lines joined
   */
  record InterfacesStanza(List<String> words, List<String> lines) {
    boolean is(String keyword) {
      return !words.isEmpty() && words.getFirst().equals(keyword);
    }

    /** The interface that this stanza defines; empty for another kind of stanza. */
    String iface() {
      return is("iface") && words.size() > 1 ? words.get(1) : "";
    }

    /** True for a line such as {@code auto} or {@code allow-hotplug} that lists the interface. */
    boolean starts(String name) {
      return words.contains(name) && (is("auto") || words.getFirst().startsWith("allow-"));
    }

    List<String> options() {
      return lines.stream().skip(1).filter(line -> !isComment(line)).map(String::strip).toList();
    }

    List<String> comments() {
      return lines.stream().filter(InterfacesFile::isComment).toList();
    }
  }

  /** The main file and the files that it includes. */
  static List<InterfacesFile> all(FactSource source) {
    Map<Path, InterfacesFile> files = new LinkedHashMap<>();
    read(source, MAIN, files);
    return List.copyOf(files.values());
  }

  private static void read(FactSource source, Path path, Map<Path, InterfacesFile> files) {
    if (files.containsKey(path)) {
      return;
    }
    InterfacesFile file = new InterfacesFile(path, parse(source.text(source.at(path)).orElse("")));
    files.put(path, file);
    file.stanzas.stream()
        .flatMap(stanza -> file.included(source, stanza))
        .forEach(included -> read(source, included, files));
  }

  private Stream<Path> included(FactSource source, InterfacesStanza stanza) {
    boolean directory = stanza.is("source-directory") || stanza.is("source-dir");
    if (!directory && !stanza.is("source")) {
      return Stream.empty();
    }
    return stanza.words.stream()
        .skip(1)
        .filter(SIMPLE_PATH.asMatchPredicate())
        .map(word -> path.resolveSibling(directory ? word + "/*" : word).normalize())
        .flatMap(pattern ->
            OptionalFiles.entries(
                    source.at(pattern.resolveSibling(".")), String.valueOf(pattern.getFileName()))
                .stream()
                .map(entry -> String.valueOf(entry.getFileName()))
                .filter(name -> name.matches(directory ? "[\\w-]+" : "\\w[\\w.-]*"))
                .sorted()
                .map(pattern::resolveSibling));
  }

  private static List<InterfacesStanza> parse(String text) {
    List<InterfacesStanza> stanzas = new ArrayList<>();
    stanzas.add(new InterfacesStanza(List.of(), new ArrayList<>()));
    // A backslash does not continue a comment.
    String continued = "";
    for (String part : text.replace("\t", "    ").lines().map(String::stripTrailing).toList()) {
      String line = continued + part;
      continued = line.endsWith("\\") && !isComment(line) ? line.replaceFirst(".$", "") : "";
      if (continued.isEmpty()) {
        List<String> words = List.of(line.strip().split(" +", -1));
        if (KEYWORD.matcher(words.getFirst()).matches()) {
          stanzas.add(new InterfacesStanza(words, new ArrayList<>()));
        }
        stanzas.getLast().lines.add(line);
      }
    }
    return stanzas;
  }

  private static boolean isComment(String line) {
    return line.isBlank() || line.strip().startsWith("#");
  }

  List<InterfacesStanza> entriesOf(String name) {
    return stanzas.stream().filter(stanza -> stanza.iface().equals(name)).toList();
  }

  /** True if the file defines or starts the interface. */
  boolean configures(String name) {
    return stanzas.stream().anyMatch(stanza -> stanza.iface().equals(name) || stanza.starts(name));
  }
}
