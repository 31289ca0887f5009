/**
 * The part of the controller that runs on every node. It executes the commands of the leader and
 * reports the results.
 */
@NullMarked
package ha.core.controller.member;

import org.jspecify.annotations.NullMarked;
