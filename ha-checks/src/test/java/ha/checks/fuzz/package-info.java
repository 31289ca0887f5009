/** Fuzz targets for the project's own parsers. See docs/FUZZING.md. */
@NullMarked
package ha.checks.fuzz;

import org.jspecify.annotations.NullMarked;
