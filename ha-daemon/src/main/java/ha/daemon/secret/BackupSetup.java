package ha.daemon.secret;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeStatus;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.backup.BackupError;
import ha.api.job.BackupMessages.CredentialOffer;
import ha.api.job.BackupMessages.CredentialReceipt;
import ha.api.job.BackupMessages.RepositoryReady;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.backup.RepositoryConnector;
import ha.backup.RepositoryConnector.ConnectedRepository;
import ha.backup.restic.ResticRepositories;
import ha.core.api.LocalHandlers.BackupSetupCalls;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Stores the credentials of a backup repository on all servers. Thread-safe and blocking. */
public final class BackupSetup implements BackupSetupCalls {
  /** For one call of restic. A caller waits 60 seconds for the whole request. */
  private static final Duration RESTIC_TIMEOUT = Duration.ofSeconds(25);

  private static final Duration NODE_TIMEOUT = RESTIC_TIMEOUT.plusSeconds(8);

  private final NodeName self;
  private final RepositoryConnector connector;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final ReentrantLock busy = new ReentrantLock();
  private @Nullable SecretEncryption encryption;

  public BackupSetup(
      NodeName self,
      ResticRepositories repositories,
      Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = self;
    this.connector = new RepositoryConnector(repositories, RESTIC_TIMEOUT);
    this.api = api;
  }

  /** A witness gets no credentials. */
  @Override
  public RepositoryReady setUp(RepositorySetup setup, String author)
      throws Refusal, InterruptedException {
    ClusterStatus status = new NodeRequests(api, author).status();
    ConnectedRepository connected = connect(setup, Optional.empty());
    List<NodeName> nodes = new ArrayList<>(List.of(self));
    List<NodeName> offline = new ArrayList<>();
    for (NodeStatus node : status.nodes()) {
      if (!node.name().equals(self) && !status.witnesses().contains(node.name())) {
        (node.standing() == Standing.MEMBER ? nodes : offline).add(node.name());
      }
    }
    for (NodeName node : nodes.subList(1, nodes.size())) {
      String key = ask(node, new CredentialOffer(Optional.empty(), ""), author).letterbox();
      String letter = SecretEncryption.seal(key, Json.bytes(connected.setup()));
      var _ = ask(node, new CredentialOffer(Optional.of(letter), connected.id()), author);
    }
    return new RepositoryReady(setup.repository(), connected.created(), nodes, offline);
  }

  @Override
  public CredentialReceipt accept(CredentialOffer offer) throws Refusal, InterruptedException {
    if (offer.letter().isPresent()) {
      RepositorySetup setup =
          Json.read(encryption().open(offer.letter().get()), RepositorySetup.class);
      var _ = connect(setup, Optional.of(offer.repositoryId()));
    }
    return new CredentialReceipt(encryption().address());
  }

  private ConnectedRepository connect(RepositorySetup setup, Optional<String> expectedId)
      throws Refusal, InterruptedException {
    if (!busy.tryLock()) {
      throw new Refusal(
          Kind.CONFLICT,
          BackupError.BACKUP_REPOSITORY_UNUSABLE,
          "another setup is still waiting for a repository",
          Fix.advice("retry in a minute, and check for a network file system that hangs"));
    }
    try {
      return connector.connect(setup, expectedId);
    } finally {
      busy.unlock();
    }
  }

  /** Created on first use, so that it does not delay the daemon's start. */
  private synchronized SecretEncryption encryption() {
    if (encryption == null) {
      encryption = new SecretEncryption();
    }
    return encryption;
  }

  private CredentialReceipt ask(NodeName node, CredentialOffer offer, String author)
      throws Refusal {
    ApiReply silent =
        ApiReply.failed(RequestError.DAEMON_TIMEOUT, "no answer", Fix.hactl("status"));
    try {
      return api.apply(ApiCall.toNode(node, Endpoints.NODE_BACKUP_CREDENTIALS, offer, author))
          .completeOnTimeout(silent, NODE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .join()
          .orThrow(CredentialReceipt.class);
    } catch (Refusal e) {
      throw new Refusal(e.error().withMessage("on " + node + ": " + e.error().message()));
    }
  }
}
