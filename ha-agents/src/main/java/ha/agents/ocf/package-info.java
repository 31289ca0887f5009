/** Runs unmodified resource agent scripts that follow the Open Cluster Framework (OCF) API 1.1. */
@NullMarked
package ha.agents.ocf;

import org.jspecify.annotations.NullMarked;
