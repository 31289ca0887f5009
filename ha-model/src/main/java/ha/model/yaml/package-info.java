/**
 * Reads and writes the cluster configuration and each node's {@code had.yaml}. Every error has a
 * line and a column.
 *
 * <p>The entry point is {@link ha.model.yaml.YamlReader}. The subpackages parse the text ({@code
 * syntax}), convert it to records ({@code read}), validate it ({@code check}) and write it ({@code
 * write}).
 */
@NullMarked
package ha.model.yaml;

import org.jspecify.annotations.NullMarked;
