/** Fuzz targets for the project's own parsers. See docs/development/fuzzing.md. */
@NullMarked
package ha.checks.fuzz;

import org.jspecify.annotations.NullMarked;
