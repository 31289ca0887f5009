/**
 * Terminal output: colors, symbols with ASCII fallbacks, line wrapping, tables and human-readable
 * times.
 *
 * <p>All output passes through {@link ha.cli.text.Line}, which removes control characters. A name
 * or message from another host therefore cannot move the cursor or hide text.
 */
@NullMarked
package ha.cli.text;

import org.jspecify.annotations.NullMarked;
