/** Removes secrets from text before it is shown, logged, stored or sent. */
@NullMarked
package ha.model.secret;

import org.jspecify.annotations.NullMarked;
