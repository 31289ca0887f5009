/**
 * Formats the output of {@code hactl status}, with one class per section and problems first. These
 * classes only convert records to text and never call the daemon.
 */
@NullMarked
package ha.cli.status;

import org.jspecify.annotations.NullMarked;
