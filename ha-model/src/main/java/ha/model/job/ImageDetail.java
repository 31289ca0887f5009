package ha.model.job;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A job that adds an image to the library, copies it to a further node, or deletes it.
 *
 * @param fileId names the incomplete file on each node until the image is published
 * @param path the file to add; absent if it was uploaded, or is already in the library
 * @param sha256 the expected checksum
 * @param addresses those of the two nodes between which the file is copied
 */
public record ImageDetail(
    JobPlan.JobKind kind,
    String name,
    String fileId,
    Optional<String> path,
    long bytes,
    Optional<String> sha256,
    SortedMap<NodeName, String> addresses,
    boolean setUpSsh)
    implements JobDetail {

  public ImageDetail {
    addresses = FixedMap.copyOf(addresses);
  }

  /** The checksum of a new image. */
  public record ImageStored(String sha256) implements StepFinding {}

  public static Optional<ImageDetail> of(Job job) {
    return job.plan().detail(ImageDetail.class);
  }

  public boolean adds() {
    return kind == JobPlan.JobKind.ADD_IMAGE;
  }

  /** The checksum that every copy must have. For a new image, the file must have been stored. */
  public String checksum(JobResult result) {
    return sha256.orElseGet(() -> result.findings(ImageStored.class).getFirst().sha256());
  }

  @Override
  public String title() {
    String verb = adds() ? "add" : kind == JobPlan.JobKind.SYNC_IMAGE ? "sync" : "remove";
    return "image " + verb + " " + name;
  }
}
