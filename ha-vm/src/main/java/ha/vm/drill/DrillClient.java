package ha.vm.drill;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.Queries;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.jobs.NodeStep;
import ha.model.job.DrillDetail;
import ha.model.job.Job;
import ha.model.job.JobState;
import ha.model.ledger.ClusterRecord;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Makes the requests of a drill in the name of its user, as the commands would. */
record DrillClient(NodeStep run) {
  private static final Duration RETRY = Duration.ofSeconds(2);
  private static final int MAX_ATTEMPTS = 30;

  DrillDetail drill() {
    return run.detail(DrillDetail.class);
  }

  DrillHost host() {
    return run.service(DrillHost.class);
  }

  ClusterRecord record() {
    return host().state().record();
  }

  /** Outlasts an election. */
  <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q request)
      throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return host().as(author()).ask(endpoint, request);
      } catch (Refusal e) {
        boolean repeatable =
            e.error().is(RequestError.CLUSTER_STATE_CHANGED)
                || (endpoint.method() == Endpoint.Method.GET
                    && e.error().kind() == ApiError.Kind.NO_QUORUM);
        if (!repeatable || attempt == MAX_ATTEMPTS) {
          throw new IOException(e.error().message(), e);
        }
        host().sleep(RETRY);
      }
    }
  }

  ClusterStatus status() throws IOException, InterruptedException {
    return ask(Endpoints.STATUS, new Queries.All());
  }

  void order(Order order) throws IOException, InterruptedException {
    ask(Endpoints.ORDER, new OrderRequest(order, Optional.of(List.of())));
  }

  Job start(VolumeRequest request) throws IOException, InterruptedException {
    return ask(Endpoints.START_JOB, new JobRequest(request, false, reason())).job().orElseThrow();
  }

  /** Runs another job to its end. */
  Job complete(VolumeRequest request) throws IOException, InterruptedException {
    long id = start(request).id();
    StorageTools.await(() -> record().job(id).filter(job -> !job.state().isActive()).isPresent());
    Job job = record().job(id).orElseThrow();
    if (job.state() != JobState.DONE) {
      throw new IOException(job.label() + " did not finish: " + job.cause());
    }
    return job;
  }

  String reason() {
    return run.job().label();
  }

  /** The leader accepts a request only from a user of the node that forwards it. */
  private String author() {
    return run.job().author().replaceFirst("[^@]*$", run.self().value());
  }
}
