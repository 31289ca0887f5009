@NullMarked
package ha.membership.links;

import org.jspecify.annotations.NullMarked;
