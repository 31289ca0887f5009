/**
 * JSON serialization of the model's records, for the disk, for messages between nodes and for the
 * API.
 *
 * <p>A value of a sealed interface has a {@code type} property with the record's simple name. Only
 * permitted subtypes can be deserialized.
 */
@NullMarked
package ha.model.json;

import org.jspecify.annotations.NullMarked;
