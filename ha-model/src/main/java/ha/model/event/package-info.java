/** The kinds of history events. Each record has a code and typed fields, and produces its text. */
@NullMarked
package ha.model.event;

import org.jspecify.annotations.NullMarked;
