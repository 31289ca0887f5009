/**
 * The typed parts of a message to the user: its stable code, its fields and its suggested fixes.
 * Programs match on these, never on the text.
 */
@NullMarked
package ha.model.message;

import org.jspecify.annotations.NullMarked;
