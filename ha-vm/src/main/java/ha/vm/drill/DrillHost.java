package ha.vm.drill;

import ha.api.Refusal;
import ha.host.schedule.CoreSnapshot;
import ha.jobs.ClusterApi;
import ha.model.job.DrillDetail;
import java.util.Optional;

/** The daemon's services for a drill. */
public interface DrillHost {
  /** The doctor's outcome for the VMs of the failing server. */
  record DrillPrediction(String text, boolean keepsRunning) {}

  ClusterApi as(String author);

  /** This node's copy of the cluster state, which is also available without quorum. */
  CoreSnapshot state();

  Optional<DrillPrediction> predict(DrillDetail.DrillTest test) throws Refusal;
}
