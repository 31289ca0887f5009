/**
 * Basic value types that all modules share: names, roles, scores, terms and time. They are
 * immutable and use no threads, clocks or files.
 */
@NullMarked
package ha.model;

import org.jspecify.annotations.NullMarked;
