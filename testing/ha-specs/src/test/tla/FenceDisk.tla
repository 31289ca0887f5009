------------------------------ MODULE FenceDisk ------------------------------
(***************************************************************************)
(* The wait after a reset message was written to a fence disk, at time 0.  *)
(* The target's reads may fail at any time, and its daemon may hang or be  *)
(* killed. Leases.tla shows that its lease ends in time. The clocks are    *)
(* exact; the product adds the rest of its margin for their drift.         *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Timeout, \* the watchdog's timeout
          Broken   \* the rules to disable

Rule(name) == name \notin Broken
Max(x, y) == IF x > y THEN x ELSE y

VARIABLES loss,  \* the target considers the disk lost by this time, unless it reads the message
          lease, \* the target's lease ends by this time
          now,
          seen,  \* the target has read the message
          fed,   \* the time of the last feed
          killed \* the daemon has exited
vars == <<loss, lease, now, seen, fed, killed>>

Wait == Max(IF Rule("NoLossTimeout") THEN loss ELSE 0, IF Rule("NoLease") THEN lease ELSE 0)
        + (IF Rule("OneTimeout") THEN 2 ELSE 1) * Timeout

Init == loss \in 1..4 /\ lease \in 1..4 /\ now = 0 /\ seen = FALSE /\ fed = 0 /\ killed = FALSE

Runs == now < fed + Timeout
Tick == Runs /\ now' = now + 1 /\ UNCHANGED <<loss, lease, seen, fed, killed>>
Read == seen' = TRUE /\ UNCHANGED <<loss, lease, now, fed, killed>>
Feed == /\ Runs /\ ~killed /\ ~seen /\ (now < loss \/ now < lease)
        /\ fed' = now /\ UNCHANGED <<loss, lease, now, seen, killed>>
\* Linux feeds the watchdog when the daemon's file is closed.
Kill == Runs /\ ~killed /\ killed' = TRUE /\ fed' = now /\ UNCHANGED <<loss, lease, now, seen>>

Next == Tick \/ Read \/ Feed \/ Kill
Spec == Init /\ [][Next]_vars

ResetInTime == now >= Wait => ~Runs
=============================================================================
