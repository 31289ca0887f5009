/** Tests of the package of the same name. */
@NullMarked
package ha.core.controller;

import org.jspecify.annotations.NullMarked;
