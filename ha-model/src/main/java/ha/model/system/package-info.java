/**
 * File access: input files, private state files and secret files. The deterministic core must not
 * use this package.
 */
@NullMarked
package ha.model.system;

import org.jspecify.annotations.NullMarked;
