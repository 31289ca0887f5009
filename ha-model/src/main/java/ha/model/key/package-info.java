/**
 * Tables that declare each configuration key once, with its type, default and description. The
 * parsers, writers, error messages, reference pages and editor schemas all use these tables.
 */
@NullMarked
package ha.model.key;

import org.jspecify.annotations.NullMarked;
