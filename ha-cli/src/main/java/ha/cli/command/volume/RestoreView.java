package ha.cli.command.volume;

import ha.model.backup.StoredBackup;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.RestoreDetail;
import ha.model.job.RestoreTestDetail;

/** Shows the results of restores and restore tests. */
final class RestoreView {
  private RestoreView() {}

  static String restored(String name, JobPlan plan) {
    RestoreDetail detail = (RestoreDetail) plan.detail().orElseThrow();
    return name + " was restored from the backup " + StoredBackup.shorten(detail.backup());
  }

  /** A sentence for a new VM or volume that came from a backup; otherwise empty. */
  static String origin(String name, JobPlan plan) {
    return plan.detail().filter(RestoreDetail.class::isInstance).isPresent()
        ? restored(name, plan) + ". "
        : "";
  }

  static String tested(Job job) {
    RestoreTestDetail test = RestoreTestDetail.of(job).orElseThrow();
    return "the backup %s of %s has the right checksums, %s"
        .formatted(
            StoredBackup.shorten(test.backup()),
            test.subject().text(),
            test.notBooted(job)
                .map(reason -> "and was not booted, because " + reason)
                .orElse("and boots: its guest agent has answered"));
  }
}
