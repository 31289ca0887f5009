/** The rules of {@code hactl doctor}: pure functions from the collected facts to findings. */
@NullMarked
package ha.setup.doctor;

import org.jspecify.annotations.NullMarked;
