package ha.cli.command.backup;

import ha.api.ApiError.Kind;
import ha.api.Endpoint;
import ha.api.LastBackup;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.backup.Backup;
import ha.api.backup.NodeArchive;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.NodeConfigReader.InvalidNodeConfig;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl node backup}. */
@Command(
    name = "backup",
    description = {
      "Back up this node to a file: /etc/had with the key and passwords, the configuration with all"
          + " its revisions, the volume records, and the history.",
      "The file contains secrets. To restore the backup, use 'hactl node restore'. To back up VMs,"
          + " use 'hactl vm backup'."
    },
    footer = {"", "Example: hactl node backup alice.zip"})
public final class BackupCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(paramLabel = "FILE", description = "The file to create. It must not exist.")
  private Path file = Path.of("backup.zip");

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's configuration (default: " + NodeConfig.USUAL_FILE + ").")
  private Path config = Path.of(NodeConfig.USUAL_FILE);

  public BackupCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    // Reports a missing daemon or permission before any file is read.
    session.status();
    List<String> files;
    try {
      NodeConfig node = NodeConfigReader.read(config, finding -> {});
      Backup backup = NodeArchive.collect(node, queries(session), context.now());
      backup.write(file);
      recordBackup(node, backup.about().revision());
      files = List.copyOf(backup.files().keySet());
    } catch (Refusal e) {
      throw new CommandFailure(e.error());
    } catch (InvalidNodeConfig e) {
      throw new CommandFailure(
          Kind.USAGE, CommandError.BACKUP_FAILED, String.valueOf(e.getMessage()));
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(
          Kind.USAGE,
          RequestError.OUTPUT_FILE_EXISTS,
          file + " already exists",
          Fix.advice("choose another file"));
    } catch (IOException e) {
      throw new CommandFailure(
          Kind.INTERNAL,
          CommandError.BACKUP_FAILED,
          "the backup failed: " + e.getMessage(),
          Fix.advice("run the command as root"));
    }
    context.show(
        new Written(file.toString(), files),
        page ->
            page.add(Line.GOOD, file + ": " + files.size() + " files of this node were backed up")
                .add(
                    Line.WARNING,
                    "the backup contains the cluster key and passwords; store it where only you can"
                        + " read it"));
    return ExitCode.OK;
  }

  /** The backup itself is complete, so a failure is only a warning. */
  private void recordBackup(NodeConfig node, long revision) {
    try {
      new LastBackup(context.now(), revision).write(node.stateDirectory());
    } catch (IOException e) {
      context
          .err()
          .println("warning: cannot record the backup for 'hactl doctor': " + e.getMessage());
    }
  }

  /** The JSON output. */
  record Written(String file, List<String> files) {}

  private static NodeArchive.ArchiveQueries queries(Session session) {
    return new NodeArchive.ArchiveQueries() {
      @Override
      public <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q query) throws Refusal {
        try {
          return session.ask(endpoint, query);
        } catch (CommandFailure e) {
          throw new Refusal(e.error());
        }
      }
    };
  }
}
