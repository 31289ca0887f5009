/** Reads the headers and tables of disk images and ISOs, to detect missing data. */
@NullMarked
package ha.storage.image;

import org.jspecify.annotations.NullMarked;
