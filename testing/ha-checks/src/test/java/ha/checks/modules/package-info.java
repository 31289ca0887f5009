/**
 * Rules for the compiled classes: module dependencies and the limits of pure code.
 *
 * <p>{@code ha.checks.modules.samples} breaks each of them.
 */
@NullMarked
package ha.checks.modules;

import org.jspecify.annotations.NullMarked;
