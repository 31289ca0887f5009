/**
 * Tells people and their programs what happens. Every node makes the same alerts of the ledger; one
 * sends for all, adds the problems of its status, and shares with the others how far it got.
 * Nothing here runs on the thread that beats, and nothing is loaded unless the definitions name a
 * recipient.
 */
@NullMarked
package ha.daemon.alert;

import org.jspecify.annotations.NullMarked;
