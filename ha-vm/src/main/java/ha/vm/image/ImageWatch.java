package ha.vm.image;

import ha.api.ApiError;
import ha.api.job.VolumeRequest;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.job.ImageDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.LibraryImage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's image files in line with the cluster state. It requests a job for an image that
 * was added or removed while the node was off, and reports a file that has disappeared.
 */
public final class ImageWatch {

  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final Duration MAX_RETRY = Duration.ofHours(1);

  /** An aborted upload can leave a file behind even if the library is empty. */
  private static final Duration WITHOUT_IMAGES = Duration.ofMinutes(5);

  private record SyncAttempt(MonoTime at, Duration retryAfter) {}

  private final NodeName self;
  private final ImageFiles files;
  private final ImportDirectories imports;
  private final Function<VolumeRequest, Optional<ApiError>> start;

  // Used by one check at a time.
  private final Map<LibraryImage, SyncAttempt> attempts = new HashMap<>();

  public ImageWatch(
      NodeName self, ImageFiles files, Function<VolumeRequest, Optional<ApiError>> start) {
    this.self = self;
    this.files = files;
    this.imports = new ImportDirectories(files);
    this.start = start;
  }

  public void schedule(DaemonTasks tasks) {
    PeriodicTask task =
        tasks.repeatWhile(
            "images",
            INTERVAL,
            Urgency.DEFERRABLE,
            CoreSnapshot::recent,
            state -> {
              try {
                check(
                    new ImageLibrary(state.definitions().orElseThrow(), state.record()),
                    tasks.now());
              } catch (IOException e) {
                LOG.warn("cannot check the image library: {}", e.toString());
              }
            });
    tasks.onChange((before, after) -> {
      List<LibraryImage> images = after.record().images();
      if (after.recent()) {
        task.repeatEvery(images.isEmpty() ? WITHOUT_IMAGES : INTERVAL);
        if (!images.equals(before.record().images())
            || !imports
                .readers(after.record().jobs())
                .equals(imports.readers(before.record().jobs()))) {
          task.runSoon();
        }
      }
    });
  }

  private void check(ImageLibrary library, MonoTime now) throws IOException {
    if (!library.definitions().servers().contains(self)) {
      return;
    }
    ClusterRecord record = library.record();
    Set<String> active =
        record
            .activeJobs()
            .flatMap(job -> ImageDetail.of(job).stream())
            .map(ImageDetail::fileId)
            .collect(Collectors.toSet());
    files.discardAbandoned(active, Instant.now());
    imports.deleteUnused(record.jobs(), Instant.now());
    attempts.keySet().retainAll(record.images());
    if (!active.isEmpty()) {
      return; // One copy at a time, because the replication link also carries the VMs' writes.
    }
    for (LibraryImage image : record.images()) {
      boolean present = files.has(image);
      boolean differs =
          image.copies().contains(self)
              ? image.removed() || !present
              : !image.removed()
                  && (present || !Collections.disjoint(image.copies(), record.members().keySet()));
      if (differs && mayTry(image, now) && request(image, present)) {
        return;
      }
    }
  }

  /** The delay doubles until the image's record changes. */
  private boolean mayTry(LibraryImage image, MonoTime now) {
    SyncAttempt last = attempts.get(image);
    if (last != null && now.before(last.at().plus(last.retryAfter()))) {
      return false;
    }
    Duration delay = last == null ? INTERVAL : last.retryAfter().multipliedBy(2);
    attempts.put(image, new SyncAttempt(now, delay.compareTo(MAX_RETRY) < 0 ? delay : MAX_RETRY));
    return true;
  }

  private boolean request(LibraryImage image, boolean present) {
    Optional<ApiError> refusal =
        start.apply(new VolumeRequest.SyncImage(image.name(), self, present));
    refusal.ifPresent(error ->
        LOG.warn(
            "cannot update this node's copy of {}, and will retry: {}",
            image.name(),
            error.message()));
    return refusal.isEmpty();
  }
}
