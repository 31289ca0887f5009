/**
 * {@code hactl report}, which collects diagnostic data, masks secrets and writes a support archive.
 */
@NullMarked
package ha.cli.report;

import org.jspecify.annotations.NullMarked;
