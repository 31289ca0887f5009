------------------------------- MODULE Leases -------------------------------
(* Leases and watchdog fencing. See docs/development/specifications.md.

   The leader and the follower belong to an old term. The voter stands for the member that
   the old and the new quorum have in common. Leases pass along a chain:

       voter --> leader --> follower

   The voter can start a new term without the other two at any time, so nothing here depends
   on the failure detection timeout. The follower has a watchdog, and can run one VM.

   All timers count down. Only Reset has to happen on time, so every daemon can pause for
   any length of time, and every message can be delayed or lost. *)
EXTENDS Integers

CONSTANTS
  Lease,    \* length of a lease
  Slack,    \* the voter waits this much longer than a lease
  Timeout,  \* watchdog-timeout
  Margin,   \* the new leader waits this much longer than the watchdog
  Drift,    \* the old term's clocks lose up to this many ticks against the voter's
  HasVm,    \* FALSE leaves the VM out, so that longer leases can be checked
  Broken    \* the rules that are disabled; {} is the product

Holders == {"leader", "follower"}
Max(x, y) == IF x > y THEN x ELSE y
Min(x, y) == IF x < y THEN x ELSE y
Less(t) == Max(t - 1, 0)

VARIABLES
  lease,     \* time left in which the node may act, by its own clock
  beat,      \* the node's newest heartbeat: its age, and the lease that its echo grants
  stage,     \* the voter: "following", "promised", "open" (the new term) or "takenOver"
  wait,      \* time left until the voter may go on to the next stage
  watchdog,  \* time left until the follower is reset; Gone after the reset
  vm,        \* on the follower: "absent", "queued" (a start), "migrating" or "running"
  known,     \* what the follower's daemon knows: "nothing", "something" or "unknown"
  expects,   \* the follower was told that a migration will arrive
  lost       \* ticks that the clocks have lost so far
vars == <<lease, beat, stage, wait, watchdog, vm, known, expects, lost>>

Gone == -1
Alive == watchdog # Gone
NoBeat == [state |-> "none", age |-> 0, grant |-> 0]
MayAct(n) == lease[n] > 0

Init ==
  /\ lease = [n \in Holders |-> 0]
  /\ beat = [n \in Holders |-> NoBeat]
  /\ stage = "following" /\ wait = 0
  /\ watchdog = Timeout
  /\ vm = "absent" /\ known = "nothing" /\ expects = FALSE
  /\ lost = 0

-----------------------------------------------------------------------------
(* Leases *)

SendBeat(n) ==
  /\ beat[n] = NoBeat /\ (n = "follower" => Alive)
  /\ beat' = [beat EXCEPT ![n].state = "sent"]
  /\ UNCHANGED <<lease, stage, wait, watchdog, vm, known, expects, lost>>

Echo(n, grant) ==
  /\ beat[n].state = "sent"
  /\ beat' = [beat EXCEPT ![n].state = "echoed", ![n].grant = grant]

VoterEchoes ==
  /\ stage = "following" \/ (stage = "promised" /\ "EchoAfterPromise" \in Broken)
  /\ Echo("leader", Lease)
  /\ wait' = IF stage = "following" THEN Lease + Slack ELSE wait
  /\ UNCHANGED <<lease, stage, watchdog, vm, known, expects, lost>>

(* The leader passes on only what is left of its own lease. *)
LeaderEchoes ==
  /\ MayAct("leader")
  /\ Echo("follower", IF "FullLeaseForFollower" \in Broken THEN Lease ELSE lease["leader"])
  /\ UNCHANGED <<lease, stage, wait, watchdog, vm, known, expects, lost>>

(* A lease counts from when the heartbeat was sent, not from when its echo arrives. *)
ReceiveEcho(n) ==
  /\ beat[n].state = "echoed"
  /\ LET age == IF "CountFromEcho" \in Broken THEN 0 ELSE beat[n].age
     IN lease' = [lease EXCEPT ![n] = Max(@, beat[n].grant - age)]
  /\ beat' = [beat EXCEPT ![n] = NoBeat]
  /\ UNCHANGED <<stage, wait, watchdog, vm, known, expects, lost>>

-----------------------------------------------------------------------------
(* The new term *)

Advance(to, time) ==
  /\ stage' = to /\ wait' = time
  /\ UNCHANGED <<lease, beat, watchdog, vm, known, expects, lost>>

Promise == stage = "following" /\ Advance("promised", wait)

(* A new daemon does not know which leases its predecessor gave, and assumes a whole one. *)
RestartVoter ==
  /\ stage = "following"
  /\ Advance("promised", IF "RestartForgetsLeases" \in Broken THEN 0 ELSE Lease + Slack)

(* A firewall can report a closed port for a daemon that is running. The product ignores it. *)
ClosedPort == "ClosedPortEndsLease" \in Broken /\ stage = "promised" /\ Advance(stage, 0)

OpenTerm == stage = "promised" /\ wait = 0 /\ Advance("open", Timeout + Margin)

TakeOver == stage = "open" /\ wait = 0 /\ Advance("takenOver", 0)

-----------------------------------------------------------------------------
(* The follower's VM and watchdog *)

Follower(newVm, newKnown, newExpects) ==
  /\ HasVm /\ Alive /\ vm' = newVm /\ known' = newKnown /\ expects' = newExpects
  /\ UNCHANGED <<lease, beat, stage, wait, watchdog, lost>>

QueueStart == vm = "absent" /\ MayAct("follower") /\ Follower("queued", known, expects)

Start ==
  /\ vm = "queued" /\ (MayAct("follower") \/ "StartWithoutLease" \in Broken)
  /\ Follower("running", "something", expects)

Stop == vm = "running" /\ Follower("absent", "nothing", FALSE)

(* The leader is the source of the migration. The VM arrives without the follower's daemon. *)
ExpectArrival == vm = "absent" /\ Follower(vm, "unknown", TRUE)
Migrate == vm = "absent" /\ expects /\ MayAct("leader") /\ Follower("migrating", known, expects)
Arrive == vm = "migrating" /\ Follower("running", known, expects)

Cleanup == known # "unknown" /\ Follower(vm, "unknown", expects)
Probe ==
  /\ known = "unknown"
  /\ Follower(vm, IF vm = "running" THEN "something" ELSE "nothing", expects)

MayHold ==
  \/ known = "something"
  \/ known = "unknown" /\ "UnknownIsNothing" \notin Broken
  \/ expects /\ "ArrivalIsNothing" \notin Broken

Feed ==
  /\ Alive /\ (MayAct("follower") \/ ~MayHold \/ "FeedWithoutLease" \in Broken)
  /\ watchdog' = Timeout
  /\ UNCHANGED <<lease, beat, stage, wait, vm, known, expects, lost>>

Reset ==
  /\ watchdog = 0 /\ watchdog' = Gone
  /\ vm' = "absent" /\ known' = "nothing" /\ expects' = FALSE
  /\ lease' = [lease EXCEPT !["follower"] = 0]
  /\ beat' = [beat EXCEPT !["follower"] = NoBeat]
  /\ UNCHANGED <<stage, wait, lost>>

-----------------------------------------------------------------------------
(* One tick of the voter's clock. The clocks of the nodes in `slow` miss it. *)

Older(b) ==
  IF b = NoBeat \/ (b.age + 1 >= Lease /\ "CountFromEcho" \notin Broken)
  THEN NoBeat  \* its echo would grant nothing
  ELSE [b EXCEPT !.age = Min(@ + 1, Lease)]

Tick ==
  \E slow \in IF lost < Drift THEN SUBSET Holders ELSE {{}} :
    /\ watchdog # 0
    /\ lost' = IF slow = {} THEN lost ELSE lost + 1
    /\ wait' = Less(wait)
    /\ lease' = [n \in Holders |-> IF n \in slow THEN lease[n] ELSE Less(lease[n])]
    /\ beat' = [n \in Holders |-> IF n \in slow THEN beat[n] ELSE Older(beat[n])]
    /\ watchdog' = IF Alive /\ "follower" \notin slow THEN watchdog - 1 ELSE watchdog
    /\ UNCHANGED <<stage, vm, known, expects>>

Next ==
  \/ \E n \in Holders : SendBeat(n) \/ ReceiveEcho(n)
  \/ VoterEchoes \/ LeaderEchoes
  \/ Promise \/ RestartVoter \/ ClosedPort \/ OpenTerm \/ TakeOver
  \/ QueueStart \/ Start \/ Stop \/ ExpectArrival \/ Migrate \/ Arrive \/ Cleanup \/ Probe
  \/ Feed \/ Reset \/ Tick

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties *)

OneTermActs == stage \in {"open", "takenOver"} => \A n \in Holders : ~MayAct(n)

NeverTwice == stage = "takenOver" => vm # "running"

(* These must be violated: they show that the model reaches the interesting states. *)
NoArrivalInNewTerm == ~(stage = "open" /\ vm = "running" /\ expects /\ known = "nothing")
NoIdleNodeIsSpared == ~(stage = "takenOver" /\ Alive)
NoFollowerActsAfterPromise == ~(stage = "promised" /\ MayAct("follower"))
=============================================================================
