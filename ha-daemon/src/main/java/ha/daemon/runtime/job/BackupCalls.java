package ha.daemon.runtime.job;

import ha.agents.command.Commands;
import ha.api.ApiError.Kind;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.LastBackup;
import ha.api.Queries;
import ha.api.QueryString;
import ha.api.Refusal;
import ha.api.backup.Backup;
import ha.api.backup.BackupError;
import ha.api.backup.NodeArchive;
import ha.api.job.BackupMessages.BackupDescription;
import ha.api.job.BackupMessages.BackupList;
import ha.api.job.BackupMessages.BackupQuery;
import ha.api.job.BackupMessages.CredentialOffer;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.runtime.config.ConfigLoader;
import ha.daemon.secret.BackupSetup;
import ha.model.backup.StoredBackup;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import ha.storage.backup.BackupHost;
import ha.storage.backup.RepositoryErrors;
import ha.storage.restic.RepositoryContents;
import ha.storage.restic.Restic;
import ha.storage.restic.ResticRepositories;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Answers the requests that access the backup repository. Thread-safe and blocking. */
final class BackupCalls implements BackupHost.OwnFiles {
  /** Two calls of restic must fit into the time for which a caller waits. */
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  private static final int MIN_ID_LENGTH = 8;

  private final NodeConfig config;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final ResticRepositories repositories;
  private final BackupSetup setup;

  BackupCalls(
      NodeConfig config, Commands commands, Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.config = config;
    this.api = api;
    repositories =
        new ResticRepositories(
            commands,
            config.directory(),
            config.stateDirectory().toAbsolutePath().resolve("backup"));
    setup = new BackupSetup(config.node(), repositories, api);
  }

  BackupHost host() {
    return new BackupHost(repositories, this);
  }

  static boolean takes(ApiCall call) {
    return call.isTo(Endpoints.BACKUPS)
        || call.isTo(Endpoints.BACKUP_MANIFEST)
        || call.isTo(Endpoints.SET_UP_BACKUP)
        || call.isTo(Endpoints.NODE_BACKUP_CREDENTIALS);
  }

  Record answer(ApiCall call) throws Refusal, InterruptedException {
    if (call.isTo(Endpoints.SET_UP_BACKUP)) {
      return setup.setUp(call.read(RepositorySetup.class), call.author());
    } else if (call.isTo(Endpoints.NODE_BACKUP_CREDENTIALS)) {
      return setup.accept(call.read(CredentialOffer.class));
    }
    return call.isTo(Endpoints.BACKUPS)
        ? list()
        : describe(QueryString.read(call.query(), BackupQuery.class).id());
  }

  BackupList list() throws Refusal, InterruptedException {
    Restic restic = repository();
    try {
      RepositoryContents contents = restic.contents(TIMEOUT);
      return new BackupList(restic.address().text(), contents.backups(), !contents.isComplete());
    } catch (IOException e) {
      throw RepositoryErrors.refusal(e);
    }
  }

  BackupDescription describe(String id) throws Refusal, InterruptedException {
    Restic restic = repository();
    try {
      RepositoryContents contents = restic.contents(TIMEOUT);
      List<StoredBackup> found =
          contents.backups().stream().filter(backup -> backup.id().startsWith(id)).toList();
      if (found.size() != 1 || id.length() < MIN_ID_LENGTH) {
        throw new Refusal(
            Kind.NOT_FOUND,
            BackupError.NO_SUCH_BACKUP,
            "'" + id + "' is not the ID of a complete backup in " + restic.address(),
            Fix.hactl("vm", "backup", "list"));
      }
      StoredBackup backup = found.getFirst();
      return new BackupDescription(backup, restic.manifest(contents, backup.id(), TIMEOUT));
    } catch (IOException e) {
      throw RepositoryErrors.refusal(e);
    }
  }

  /** Asks the leader, because this node may not have applied the latest revision yet. */
  private Restic repository() throws Refusal {
    String yaml = ask(Endpoints.CONFIG, new Queries.OfRevision(Optional.empty())).yaml();
    return repositories.open(
        ConfigLoader.recorded(yaml)
            .flatMap(Definitions::backup)
            .orElseThrow(BackupError::notConfigured)
            .repository());
  }

  private <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q query) throws Refusal {
    ApiCall call =
        new ApiCall("GET", endpoint.path(), QueryString.of(query), "", "had@" + config.node());
    return api.apply(call).join().orThrow(endpoint.answer());
  }

  @Override
  public Backup collect() throws IOException {
    try {
      return NodeArchive.collect(config, this::ask, Instant.now());
    } catch (Refusal e) {
      throw new IOException("cannot read the cluster state: " + e.getMessage(), e);
    }
  }

  @Override
  public void stored(Backup archive) throws IOException {
    new LastBackup(archive.about().at(), archive.about().revision()).write(config.stateDirectory());
  }
}
