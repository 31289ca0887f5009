/** The replacement of a server. */
@NullMarked
package ha.vm.replace;

import org.jspecify.annotations.NullMarked;
