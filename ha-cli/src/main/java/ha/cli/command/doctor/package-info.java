/** {@code hactl doctor}: collects facts from all nodes and prints the findings. */
@NullMarked
package ha.cli.command.doctor;

import org.jspecify.annotations.NullMarked;
