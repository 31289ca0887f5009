package ha.manual;

import ha.cli.Hactl;
import ha.daemon.Had;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;

/** Writes the man pages and the shell completion scripts. */
public final class Manual {
  private Manual() {}

  /**
   * Writes the files in the layout that man(1), bash and fish expect under {@code /usr/share}.
   *
   * @param arguments the target directory, and a timestamp whose date is printed on the pages
   */
  public static void main(String[] arguments) throws IOException {
    Path share = Path.of(arguments[0]);
    for (Map.Entry<String, Roff> page : pages(arguments[1].substring(0, 10)).entrySet()) {
      String name = page.getKey();
      String section = name.substring(name.length() - 1);
      try (OutputStream packed =
          new GZIPOutputStream(file(share.resolve("man/man" + section, name + ".gz")))) {
        packed.write(page.getValue().toString().getBytes(StandardCharsets.US_ASCII));
      }
    }
    completion("bash", share.resolve("bash-completion/completions/hactl"));
    completion("fish", share.resolve("fish/vendor_completions.d/hactl.fish"));
  }

  private static void completion(String shell, Path file) throws IOException {
    try (PrintStream out = new PrintStream(file(file), false, StandardCharsets.UTF_8)) {
      Hactl.run(
          List.of("completion", shell), InputStream.nullInputStream(), out, System.err, Map.of());
    }
  }

  private static OutputStream file(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.newOutputStream(file);
  }

  /** All pages, by the names of their files. */
  static Map<String, Roff> pages(String date) throws IOException {
    Map<String, List<String>> more = more();
    Map<String, Roff> pages = new TreeMap<>();
    new CommandPages(Hactl.commands(), date, more)
        .all()
        .forEach((name, page) -> pages.put(name + ".8", page));
    pages.put("had.8", daemon(date, more.getOrDefault("had", List.of())));
    pages.put("had.yaml.5", KeyPages.node(date, more.getOrDefault("had.yaml", List.of())));
    pages.put(
        "cluster.yaml.5", KeyPages.definitions(date, more.getOrDefault("cluster.yaml", List.of())));
    return pages;
  }

  /** Reads the additional text that is not generated: examples, variables and files. */
  private static Map<String, List<String>> more() throws IOException {
    Map<String, List<String>> more = new TreeMap<>();
    try (InputStream in = Objects.requireNonNull(Manual.class.getResourceAsStream("more.txt"))) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      for (String page : text.split("(?m)^== ")) {
        List<String> lines = page.lines().toList();
        if (!lines.isEmpty()
            && more.put(lines.getFirst(), lines.subList(1, lines.size())) != null) {
          throw new IOException("more.txt has two sections for " + lines.getFirst());
        }
      }
    }
    return more;
  }

  /** Converts the daemon's help text, which lists the options in two columns. */
  private static Roff daemon(String date, List<String> more) {
    Roff page = new Roff("had", 8, date, "daemon of a high-availability cluster");
    List<String> lines = new ArrayList<>();
    for (String line : Had.HELP.replaceAll("\n {10,}", " ").lines().toList()) {
      lines.add(line.replaceFirst("^ +(--[a-z-]+( [A-Z]+)?) {2,}", "$1 | "));
    }
    int options = lines.indexOf("");
    page.section("SYNOPSIS");
    lines.subList(0, options).stream()
        .map(line -> line.replaceFirst("^Usage:", "").strip())
        .forEach(line -> page.synopsis("had", line.substring("had".length())));
    page.section("OPTIONS").lines(lines.subList(options, lines.size()));
    return page.lines(more).seeAlso("hactl(8)", "had.yaml(5)", "cluster.yaml(5)");
  }
}
