/**
 * Access to the project's files, for all checks of the code base.
 *
 * <p>{@link ha.checks.tidy} checks text, and {@link ha.checks.modules} checks compiled classes.
 * Each rule is enforced by a test, and is itself tested on a sample that breaks it.
 */
@NullMarked
package ha.checks;

import org.jspecify.annotations.NullMarked;
