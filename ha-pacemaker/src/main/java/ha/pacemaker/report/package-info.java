/** Writes plans in the formats that are used to compare them with Pacemaker's. */
@NullMarked
package ha.pacemaker.report;

import org.jspecify.annotations.NullMarked;
