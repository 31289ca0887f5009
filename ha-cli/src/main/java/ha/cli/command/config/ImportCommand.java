package ha.cli.command.config;

import ha.api.ApiError;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.input.InputFile;
import ha.model.message.Fix;
import ha.pacemaker.cib.CibDocument;
import ha.pacemaker.cib.CorosyncConf;
import ha.pacemaker.cib.FileFormat;
import ha.pacemaker.importing.HeartbeatImport;
import ha.pacemaker.importing.Imported;
import ha.pacemaker.importing.IncludedFiles;
import ha.pacemaker.importing.KeepalivedImport;
import ha.pacemaker.importing.PacemakerImport;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl import}. */
@Command(
    name = "import",
    description = "Convert a Pacemaker, Heartbeat or keepalived configuration.",
    footer = {
      "%nExamples:",
      "  cibadmin --query > cib.xml",
      "  hactl import pacemaker cib.xml --corosync corosync.conf -o ha.yaml",
      "  hactl import heartbeat haresources --ha-cf ha.cf -o ha.yaml",
      "  hactl import keepalived keepalived.conf -o ha.yaml",
      "%nThe option --output sets the output file. An existing file is never overwritten.",
      "Without --output, the configuration goes to standard output and the report to standard"
          + " error."
    })
public final class ImportCommand implements Callable<Integer> {
  private static final int LARGEST_MIB = 512;

  private final Context context;

  @Parameters(
      arity = "0..2",
      paramLabel = "[TOOL] FILE",
      hideParamSyntax = true,
      description = {
        "FILE is the output of 'cibadmin --query' or 'crm configure show', a Pacemaker pe-input"
            + " file, haresources or keepalived.conf. Use - for standard input.",
        "TOOL is pacemaker, heartbeat or keepalived (default: detected from the file)."
      })
  private List<String> words = List.of();

  @Option(
      names = {"--corosync", "--ha-cf"},
      paramLabel = "FILE",
      description = "File with the node addresses: corosync.conf, or Heartbeat's ha.cf.")
  private @Nullable String nodes;

  @Option(names = "--json", description = "Print the report as JSON.")
  private boolean json;

  /** The software whose configuration is imported. */
  private enum Tool {
    PACEMAKER("Pacemaker", "the output of cibadmin --query"),
    HEARTBEAT("Heartbeat", "haresources"),
    KEEPALIVED("keepalived", "keepalived.conf");

    private final String title;
    private final String file;

    Tool(String title, String file) {
      this.title = title;
      this.file = file;
    }

    boolean has(FileFormat format) {
      return switch (this) {
        case PACEMAKER -> format == FileFormat.CIB || format == FileFormat.CRM_SHELL;
        case HEARTBEAT -> format == FileFormat.HARESOURCES;
        case KEEPALIVED -> format == FileFormat.KEEPALIVED;
      };
    }
  }

  public ImportCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    List<Tool> tools =
        Arrays.stream(Tool.values())
            .filter(t -> words.size() < 2 || t.title.equalsIgnoreCase(words.getFirst()))
            .toList();
    if (words.isEmpty() || tools.isEmpty()) {
      throw wrong("the file to import is missing, or the tool to import from is unknown", "");
    }
    InputFile file =
        InputFile.read(
            words.getLast(),
            String.join(", ", tools.stream().map(tool -> tool.file).toList()),
            LARGEST_MIB,
            context,
            Arrays.stream(FileFormat.values())
                .filter(format -> tools.stream().anyMatch(tool -> tool.has(format)))
                .toArray(FileFormat[]::new));
    Optional<FileFormat> format = FileFormat.of(file.content());
    Tool tool =
        tools.stream()
            .filter(t -> tools.size() == 1 || format.filter(t::has).isPresent())
            .findFirst()
            .orElseThrow(() -> wrong("cannot detect the format of this file", file.label()));
    return new ImportResult(context, json)
        .show(tool.title + " (" + file.label() + ")", () -> imported(tool, file));
  }

  private static CommandFailure wrong(String message, String where) {
    return new CommandFailure(
        ApiError.of(
                RequestError.INVALID_ARGUMENT, message, Fix.hactl("import", "pacemaker", "cib.xml"))
            .at(where, "pacemaker, heartbeat or keepalived, followed by its configuration file"));
  }

  private Imported imported(Tool tool, InputFile file) {
    return switch (tool) {
      case PACEMAKER ->
          PacemakerImport.of(
              CibDocument.read(file.label(), file.content(), context.surroundings().zone()),
              nodes(FileFormat.COROSYNC).map(conf -> CorosyncConf.read(conf.label(), conf.text())),
              context.now());
      case HEARTBEAT ->
          HeartbeatImport.of(
              file.label(),
              file.text(),
              nodes(FileFormat.HA_CF)
                  .map(conf -> Map.of(conf.label(), conf.text()))
                  .orElse(Map.of()));
      case KEEPALIVED -> {
        if (nodes != null) {
          throw wrong("--corosync and --ha-cf do not apply to keepalived", nodes);
        }
        yield KeepalivedImport.of(file.label(), file.text(), IncludedFiles::onDisk);
      }
    };
  }

  private Optional<InputFile> nodes(FileFormat format) {
    return Optional.ofNullable(nodes)
        .map(name -> InputFile.read(name, "a file with the node addresses", 1, context, format));
  }
}
