@NullMarked
package ha.api;

import org.jspecify.annotations.NullMarked;
