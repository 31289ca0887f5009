package ha.model.job;

import ha.model.volume.SnapshotSpec;
import java.util.Optional;

/** The subject of a job of {@code hactl vm snapshot}. */
public record SnapshotDetail(String title, Optional<SnapshotSpec> snapshot) implements JobDetail {}
