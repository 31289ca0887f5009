package ha.cli.command.config;

import ha.api.ApiError;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.input.DefinitionsFile;
import ha.cli.input.FindingsView;
import ha.cli.input.OfflineCheck;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.write.YamlWriter;
import ha.pacemaker.importing.ImportNote;
import ha.pacemaker.importing.Imported;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes an imported configuration to a file or standard output, and prints a report.
 *
 * @param json whether the report is printed as JSON
 */
record ImportResult(Context context, boolean json) {
  /**
   * Imports, writes and reports.
   *
   * @param from the source tool and file
   * @param importing throws an {@link IllegalArgumentException} with the position and the cause, if
   *     the file cannot be read
   */
  int show(String from, Supplier<Imported> importing) {
    Imported imported = imported(importing);
    String yaml = heading(from) + YamlWriter.write(imported.definitions());
    Optional<Path> to = context.outputFile();
    String written = to.map(Path::toString).orElse("<output>");
    to.ifPresentOrElse(file -> write(file, yaml), () -> context.out().print(yaml));
    context.out().flush();
    DefinitionsFile result = new DefinitionsFile(written, yaml);
    Report report = new Report(imported.notes(), OfflineCheck.of(result).findings());
    PrintStream out = to.isPresent() ? context.out() : context.err();
    out.print(json ? Json.pretty(report) + "\n" : page(report, yaml, to).text());
    out.flush();
    return ExitCode.OK;
  }

  private static Imported imported(Supplier<Imported> importing) {
    try {
      return importing.get();
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(
          RequestError.IMPORT_FAILED,
          String.valueOf(e.getMessage()),
          Fix.advice("correct the file"));
    }
  }

  /** The JSON output. */
  record Report(List<ImportNote> notes, List<Finding> findings) {}

  private static String heading(String from) {
    return "# Imported from "
        + from
        + ".\n# Review the report of hactl import before you apply this file.\n\n";
  }

  private static void write(Path to, String yaml) {
    try {
      Files.writeString(to, yaml, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(
          ApiError.of(
                  RequestError.OUTPUT_FILE_EXISTS,
                  "the output file already exists",
                  Fix.advice("choose another name"),
                  Fix.advice("move or rename the existing file"))
              .at(to.toString(), ""));
    } catch (IOException e) {
      throw new CommandFailure(
          RequestError.FILE_NOT_WRITABLE,
          "cannot write " + to + ": " + e.getMessage(),
          Fix.advice("choose another file"));
    }
  }

  private Page page(Report report, String yaml, Optional<Path> to) {
    Page page = context.page();
    notes(page, report, ImportNote.Kind.TO_DO, "Manual steps", Tone.BAD, "✖ ");
    notes(page, report, ImportNote.Kind.LEFT_OUT, "Not imported", Tone.WARNING, "▲ ");
    notes(page, report, ImportNote.Kind.CHANGED, "Converted with changes", Tone.FAINT, "· ");
    notes(page, report, ImportNote.Kind.SUGGESTION, "Suggestions", Tone.FAINT, "· ");
    if (!report.findings().isEmpty()) {
      page.heading("Problems in the imported configuration");
      FindingsView.onto(page, report.findings(), yaml);
    }
    String counted =
        count(report, ImportNote.Kind.TO_DO)
            + " to do, "
            + count(report, ImportNote.Kind.LEFT_OUT)
            + " not imported, "
            + count(report, ImportNote.Kind.CHANGED)
            + " changed, "
            + Phrases.counted(report.findings().size(), "problem");
    return page.gap().add(to.map(file -> "Wrote " + file + ": ").orElse("") + counted);
  }

  private static int count(Report report, ImportNote.Kind kind) {
    return (int) report.notes().stream().filter(note -> note.kind() == kind).count();
  }

  private static void notes(
      Page page, Report report, ImportNote.Kind kind, String heading, Tone tone, String mark) {
    List<ImportNote> notes = report.notes().stream().filter(note -> note.kind() == kind).toList();
    if (notes.isEmpty()) {
      return;
    }
    page.heading(heading);
    for (ImportNote note : notes) {
      String where = note.position().line() == 0 ? "" : note.position() + ": ";
      page.add(Line.of("  ").plus(tone, mark), Line.of(Tone.STRONG, where).plus(note.text()));
      if (!note.advice().isEmpty()) {
        page.add(Line.of(Tone.FAINT, "    → "), note.advice());
      }
    }
  }
}
