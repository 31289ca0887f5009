/**
 * Parses YAML text into a tree with source positions, reports syntax errors, and edits YAML text in
 * place.
 */
@NullMarked
package ha.model.yaml.syntax;

import org.jspecify.annotations.NullMarked;
