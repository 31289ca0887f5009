/** Alerts as data: what recipients get, what nodes share of them, and what people are shown. */
@NullMarked
package ha.api.alert;

import org.jspecify.annotations.NullMarked;
