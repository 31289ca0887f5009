/** Tests the owner's servers with a temporary VM that writes numbered records. */
@NullMarked
package ha.vm.drill;

import org.jspecify.annotations.NullMarked;
