package ha.vm.drill;

import ha.api.Refusal;
import ha.host.schedule.CoreSnapshot;
import ha.jobs.ClusterApi;
import ha.model.MonoTime;
import ha.model.job.DrillDetail;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** The daemon's services for a drill. */
public interface DrillHost {
  /** The doctor's outcome for the VMs of the failing server. */
  record DrillPrediction(String text, boolean keepsRunning) {}

  ClusterApi as(String author);

  /** This node's copy of the cluster state, which is also available without quorum. */
  CoreSnapshot state();

  Optional<DrillPrediction> predict(DrillDetail.DrillTest test) throws Refusal;

  /** Passes on the broadcasts of test VMs, on any thread, until the result is closed. */
  Closeable listen(String bridge, Consumer<byte[]> receiver) throws IOException;

  /** Ends this daemon without any cleanup. */
  void crash();

  MonoTime now();

  void sleep(Duration time) throws InterruptedException;
}
