package ha.model.message;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The description of every code, for {@code hactl explain --code} and docs/reference/codes.md. Each
 * area has a Markdown file beside this class, with one {@code ### code} section for each code.
 */
public final class CodeCatalog {
  private static final List<String> AREAS =
      List.of(
          "cluster",
          "resources",
          "volumes",
          "backups",
          "guests",
          "history",
          "requests",
          "commands",
          "daemon",
          "configuration",
          "setup");

  /**
   * The description of one code.
   *
   * @param paragraphs a one-sentence summary first, then the causes and what to do
   */
  public record Entry(Code code, List<String> paragraphs) {
    public Entry {
      paragraphs = List.copyOf(paragraphs);
    }
  }

  private CodeCatalog() {}

  public static Optional<Entry> find(Code code) {
    return all().stream().filter(entry -> entry.code().equals(code)).findFirst();
  }

  public static List<Entry> all() {
    List<Entry> entries = new ArrayList<>();
    for (String area : AREAS) {
      List<String> sections = List.of(read(area).split("\n### ", -1));
      for (String section : sections.subList(1, sections.size())) {
        List<String> parts =
            List.of(section.strip().split("\n\n+", -1)).stream()
                .map(part -> part.replace('\n', ' '))
                .toList();
        entries.add(new Entry(new Code(parts.getFirst()), parts.subList(1, parts.size())));
      }
    }
    return entries;
  }

  /** All areas as one Markdown text. */
  public static String markdown() {
    return AREAS.stream().map(CodeCatalog::read).collect(Collectors.joining("\n"));
  }

  private static String read(String area) {
    String file = area + ".md";
    try (InputStream in =
        Objects.requireNonNull(CodeCatalog.class.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
