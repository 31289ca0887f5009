@NullMarked
package ha.agents.hardware;

import org.jspecify.annotations.NullMarked;
