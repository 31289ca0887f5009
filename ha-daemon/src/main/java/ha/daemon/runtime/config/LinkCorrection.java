package ha.daemon.runtime.config;

import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the {@link LinkOverrides} into the configuration, then deletes them. It applies an edit of
 * the current revision like any other client, so it needs quorum and cannot undo another change.
 */
public final class LinkCorrection {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration RETRY = Duration.ofSeconds(2);

  private final NodeName self;
  private final Path stateDirectory;
  private final LinkOverrides overrides;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private volatile boolean done;

  /** The last revision that cannot be corrected, so that this is logged once. */
  private long rejected = -1;

  public LinkCorrection(
      NodeConfig config,
      LinkOverrides overrides,
      Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = config.node();
    this.stateDirectory = config.stateDirectory();
    this.overrides = overrides;
    this.api = api;
    this.done = overrides.changes().isEmpty();
  }

  public void schedule(DaemonTasks tasks) {
    tasks.repeatWhile(
        "link-correction",
        RETRY,
        Urgency.URGENT,
        state -> !done && state.mayAct(),
        state -> state.record().revision().ifPresent(this::correct));
  }

  void correct(Revision current) {
    Definitions definitions = ConfigLoader.recorded(current.yaml()).orElse(null);
    if (definitions == null) {
      return;
    }
    LinkOverrides pending = overrides.pendingIn(definitions);
    if (pending.changes().isEmpty()) {
      finish();
    } else if (current.number() != rejected && !definitions.witnesses().contains(self)) {
      apply(current, pending.applyTo(current.yaml()))
          .ifPresent(reason -> {
            rejected = current.number();
            LOG.warn(
                "cannot write the addresses set with 'had --set-links' into the configuration: {}."
                    + " These addresses stay in use; correct the links with 'hactl config edit'",
                reason);
          });
    }
  }

  /** Returns the reason if the edit is rejected and a retry would not help. */
  private Optional<String> apply(Revision current, String yaml) {
    ApplyRequest request =
        new ApplyRequest(
            "new links", yaml, false, Optional.of(current.number()), "had --set-links on " + self);
    ApiReply reply =
        api.apply(ApiCall.to(Endpoints.APPLY, Json.text(request), "had@" + self)).join();
    if (!reply.succeeded()) {
      ApiError error = reply.read(ApiError.class);
      return error.kind() == ApiError.Kind.REFUSED || error.kind() == ApiError.Kind.INVALID
          ? Optional.of(error.message())
          : Optional.empty();
    }
    ApplyAnswer answer = reply.read(ApplyAnswer.class);
    if (!answer.valid()) {
      return Optional.of("it has errors " + answer.findings());
    }
    return answer.diff().isEmpty()
        ? Optional.of("the key 'links' is not directly under the node's entry in the configuration")
        : Optional.empty();
  }

  private void finish() {
    done = true;
    try {
      LinkOverrides.NONE.write(stateDirectory);
      LOG.info(
          "the configuration no longer has the old link addresses, so the overrides set with 'had"
              + " --set-links' were removed");
    } catch (IOException e) {
      LOG.warn("cannot remove the link overrides in {}: {}", stateDirectory, e.getMessage());
    }
  }
}
