/** Checks and copies disk images, and keeps the image library. */
@NullMarked
package ha.vm.image;

import org.jspecify.annotations.NullMarked;
