package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;

/**
 * A part of a CIB that the reader ignores.
 *
 * @param text its description
 */
public record IgnoredPart(SourcePosition position, String text) {}
