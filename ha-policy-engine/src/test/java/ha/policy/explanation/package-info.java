/** Tests of the explanations of decisions. */
@NullMarked
package ha.policy.explanation;

import org.jspecify.annotations.NullMarked;
