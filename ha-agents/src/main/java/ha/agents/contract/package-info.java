/**
 * Conformance checks that every agent must pass. They run in the tests of built-in agents and
 * plugins, and against real resources in {@code hactl agents test}.
 */
@NullMarked
package ha.agents.contract;

import org.jspecify.annotations.NullMarked;
