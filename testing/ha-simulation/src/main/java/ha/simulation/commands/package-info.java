/** Random sequences of an owner's commands, with the real planners and step handlers. */
@NullMarked
package ha.simulation.commands;

import org.jspecify.annotations.NullMarked;
