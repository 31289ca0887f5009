package ha.storage.plan;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.ImageDetail;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the steps of a job of the image library. They name the image instead of a volume. */
final class ImageJob {

  private final ResourceId image;
  private final List<JobStep> steps = new ArrayList<>();

  ImageJob(String name) {
    image = new ResourceId(name);
  }

  void add(JobAction action, List<NodeName> nodes) {
    steps.add(new JobStep(action, image, nodes));
  }

  /** Adds nothing for a single node. */
  void setUpSsh(List<NodeName> nodes, boolean mayAddKeys) {
    if (nodes.size() > 1) {
      if (mayAddKeys) {
        add(JobAction.CREATE_SSH_KEY, nodes);
        add(JobAction.TRUST_SSH_KEY, nodes);
      }
      add(JobAction.CHECK_SSH, nodes);
    }
  }

  /** Every step can be undone, because no VM can use a copy before it is recorded. */
  JobPlan publish(List<NodeName> nodes, ImageDetail detail) {
    add(JobAction.PUBLISH_IMAGE, nodes);
    add(JobAction.RECORD_IMAGE, List.of());
    return plan(List.of(new JobStep(JobAction.DISCARD_IMAGE, image, nodes)), steps.size(), detail);
  }

  JobPlan delete(List<NodeName> nodes, ImageDetail detail) {
    add(JobAction.DELETE_IMAGE, nodes);
    add(JobAction.RECORD_IMAGE, List.of());
    return plan(List.of(), 0, detail);
  }

  private JobPlan plan(List<JobStep> rollback, int pointOfNoReturn, ImageDetail detail) {
    return new JobPlan(
            detail.kind(),
            List.of(),
            steps,
            rollback,
            pointOfNoReturn,
            Optional.empty(),
            Optional.empty(),
            Optional.empty())
        .with(detail);
  }
}
