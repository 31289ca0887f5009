/**
 * The job runner. It has no threads, clocks or I/O. Each node runs its own part of a job's current
 * step ({@link ha.storage.job.JobWorker}), and the leader records the results ({@link
 * ha.storage.job.JobLeader}).
 */
@NullMarked
package ha.storage.job;

import org.jspecify.annotations.NullMarked;
