/** The example agent {@code flag}, which creates a file on start and deletes it on stop. */
@NullMarked
package example.flag;

import org.jspecify.annotations.NullMarked;
