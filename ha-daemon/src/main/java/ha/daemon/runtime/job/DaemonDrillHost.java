package ha.daemon.runtime.job;

import ha.agents.command.MonoClock;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.NodeCheckup;
import ha.api.Queries;
import ha.api.Refusal;
import ha.api.Reply;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.jobs.ClusterApi;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.job.DrillDetail;
import ha.model.job.JobAction;
import ha.setup.doctor.DoctorFacts;
import ha.setup.doctor.FailurePrediction;
import ha.setup.doctor.FailurePrediction.FailedPart;
import ha.setup.doctor.FailurePredictor;
import ha.setup.doctor.PredictionFacts;
import ha.vm.drill.DrillHost;
import ha.vm.drill.RecordListener;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Gives a drill this daemon's API, and the predictions of {@code hactl doctor}. */
record DaemonDrillHost(DaemonApi api, DaemonTasks tasks) implements DrillHost {
  private static final int KILLED = 137;

  private static final Map<JobAction, FailedPart> PARTS =
      Map.of(
          JobAction.DRILL_CRASH,
          FailedPart.DAEMON,
          JobAction.DRILL_FENCE,
          FailedPart.SERVER,
          JobAction.DRILL_CABLE,
          FailedPart.LINK,
          JobAction.DRILL_POWER,
          FailedPart.MAINS_POWER);

  @Override
  public ClusterApi as(String author) {
    return new DaemonApi(api.api(), author);
  }

  @Override
  public CoreSnapshot state() {
    return tasks.latest();
  }

  @Override
  public Optional<DrillPrediction> predict(DrillDetail.DrillTest test) throws Refusal {
    FailedPart part = PARTS.get(test.action());
    if (part == null) {
      return Optional.empty();
    }
    ClusterStatus status = api.ask(Endpoints.STATUS);
    NodeAttributes attributes = api.ask(Endpoints.ATTRIBUTES);
    SortedMap<NodeName, DoctorFacts.TimedCheckup> hosts = new TreeMap<>();
    hosts.put(
        test.node(), new DoctorFacts.TimedCheckup(status.at(), checkup(test.node()), status.at()));
    CoreSnapshot state = state();
    return state.definitions().stream()
        .map(definitions ->
            PredictionFacts.of(
                new DoctorFacts(status, new Reply.Done<>(List.of()), hosts),
                definitions,
                attributes,
                state.record().volumes()))
        .flatMap(facts -> FailurePredictor.predict(facts).stream())
        .filter(one ->
            one.part() == part && one.node().equals(test.node()) && one.link().equals(test.link()))
        .map(one ->
            new DrillPrediction(
                one.text(), one.vmsOnNode() == FailurePrediction.VmOutcome.CONTINUE))
        .findFirst();
  }

  @Override
  public Closeable listen(String bridge, Consumer<byte[]> receiver) throws IOException {
    return new RecordListener(bridge, receiver);
  }

  @Override
  public void crash() {
    Runtime.getRuntime().halt(KILLED);
  }

  @Override
  public MonoTime now() {
    return MonoClock.SYSTEM.now();
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }

  private Reply<NodeCheckup> checkup(NodeName node) {
    try {
      return new Reply.Done<>(api.ask(Endpoints.NODE_CHECKUP, new Queries.OfNode(node)));
    } catch (Refusal e) {
      return new Reply.Failed<>(e.error());
    }
  }
}
