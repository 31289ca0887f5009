/**
 * What is asked of the operating system: people's files and our own, programs, and calls that Java
 * has not. Called from the edges only.
 */
@NullMarked
package ha.model.system;

import org.jspecify.annotations.NullMarked;
