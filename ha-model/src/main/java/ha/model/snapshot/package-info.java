/**
 * The scheduler's input: the observed state of the cluster at one moment, without interpretation.
 *
 * <p>{@link ha.model.history} derives from the operation history whether a resource is running or
 * has failed.
 */
@NullMarked
package ha.model.snapshot;

import org.jspecify.annotations.NullMarked;
