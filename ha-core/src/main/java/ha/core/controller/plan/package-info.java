/** Builds the input of the policy engine, and tracks the actions of a plan while it is executed. */
@NullMarked
package ha.core.controller.plan;

import org.jspecify.annotations.NullMarked;
