------------------------------ MODULE Fencing ------------------------------
(* Two nodes that fence each other through BMCs. See docs/development/specifications.md.

   Time passes in ticks. No action has to happen unless Tick waits for it,
   so a BMC that is unreachable is a node that does not read or send. *)
EXTENDS Integers

CONSTANTS
  Detection,  \* failure detection timeout
  Skew,       \* one node detects a split up to this much later than the other
  Slot,       \* fence-delay
  Window,     \* a turn is this long, from the start of the node's slot
  Latency,    \* a BMC cuts the power up to this long after the order
  Faults,     \* the kinds of fault that can happen
  MaxFaults,  \* how many happen, apart from "unreachable" and "falseOff"
  Goals,      \* the kinds of recovery that are timed: see WaitsFor
  Broken      \* the rules that are disabled; {} is the product

Nodes == {"a", "b"}
Peer(n) == IF n = "a" THEN "b" ELSE "a"
Round == 3 * Slot
None == -1

VARIABLES
  link,     \* the cluster link works
  power,    \* "on", "failed" (a fault) or "fenced" (an order)
  order,    \* ticks left until the node's BMC must have cut its power, or None
  holds,    \* resources may be running on the node
  daemon,   \* see NewDaemon
  rank,     \* 0, 1 or 2
  owes,     \* on disk: the node has to power its peer on
  keepOff,  \* on the peer's disk: an administrator wants the node to stay off
  faults,   \* number of faults so far
  waited    \* for each of the Goals: ticks without it, since the last fault, boot or BMC outage
vars == <<link, power, order, holds, daemon, rank, owes, keepOff, faults, waited>>

(* The states of a daemon:
     down     not running
     new      has not been in a term with the peer, and so never fences
     paired   has been in a term with the peer; clock counts missed heartbeats
     fencing  has lost the peer; clock is the position in the round of turns
     ordered  the same, and has sent the power-off
     alone    has taken over the peer's resources *)
NewDaemon(state) ==
  [state |-> state, clock |-> 0, reading |-> "on", paused |-> FALSE, extraRound |-> FALSE]

Is(n, states) == daemon[n].state \in states /\ ~daemon[n].paused
Running(n) == Is(n, {"new", "paired", "fencing", "ordered", "alone"})
Hears(n) == link /\ Running(n) /\ Running(Peer(n))
Together == \A n \in Nodes : Hears(n) /\ daemon[n] = NewDaemon("paired")
Enter(n, state, clock) ==
  [daemon EXCEPT ![n].state = state, ![n].clock = clock, ![n].reading = "on"]

WaitsFor(n, goal) ==
  LET paired == Is(n, {"paired", "fencing", "ordered"})
  IN CASE goal = "takeover" -> paired /\ daemon[Peer(n)].state = "down"
       [] goal = "quickTakeover" -> paired /\ power[Peer(n)] = "failed"
       [] goal = "powerOn" -> Running(n) /\ power[Peer(n)] = "fenced" /\ ~keepOff[Peer(n)]

Init ==
  /\ link = TRUE
  /\ power = [n \in Nodes |-> "on"]
  /\ order = [n \in Nodes |-> None]
  /\ holds = [n \in Nodes |-> TRUE]
  /\ daemon = [n \in Nodes |-> NewDaemon("paired")]
  /\ rank = [n \in Nodes |-> IF n = "a" THEN 0 ELSE 1]
  /\ owes = [n \in Nodes |-> FALSE]
  /\ keepOff = [n \in Nodes |-> FALSE]
  /\ faults = 0
  /\ waited = [goal \in Goals |-> 0]

-----------------------------------------------------------------------------
(* The daemon *)

(* With a takeover window, the next round would be too late. Rank 0 takes the turn of rank 2 instead. *)
Hurries(n) == "window" \in Faults /\ daemon[n].extraRound /\ "SkipWholeRound" \notin Broken
Turn(n) == IF Hurries(n) /\ rank[n] = 0 /\ "HurryIntoTurnZero" \notin Broken THEN 2 ELSE rank[n]

(* Turns count from the end of the timeout, even if the daemon is paused at that time. *)
Counts(n, states) ==
  daemon[n].state \in states /\ ~(daemon[n].paused /\ "PauseShiftsTurns" \in Broken)
Detect(n) ==
  /\ Counts(n, {"paired"}) /\ ~Hears(n)
  /\ daemon[n].clock >= Detection \/ "ClosedPortEndsDetection" \in Broken
  /\ daemon' = Enter(n, "fencing", IF daemon[n].extraRound /\ ~Hurries(n) THEN -Round ELSE 0)
  /\ UNCHANGED <<link, power, order, holds, rank, owes, keepOff, faults, waited>>

(* Hearing the peer cancels the fence. An order that was sent stays with the BMC. *)
HasNews(n) ==
  Hears(n) /\ (Is(n, {"fencing", "ordered"}) \/ (Is(n, {"paired"}) /\ daemon[n].clock > 0))
HearPeer(n) ==
  /\ HasNews(n)
  /\ LET cancelled == ~Is(n, {"paired"}) /\ "NoWaitAfterCancel" \notin Broken
     IN daemon' = [Enter(n, "paired", 0) EXCEPT ![n].extraRound = @ \/ cancelled]
  /\ UNCHANGED <<link, power, order, holds, rank, owes, keepOff, faults, waited>>

(* A reading can be a false "off", but not twice in a row. *)
NextReadings(n) ==
  LET last == daemon[n].reading
  IN IF power[Peer(n)] # "on" THEN {IF last = "on" THEN "off" ELSE "sustained"}
     ELSE IF "falseOff" \notin Faults THEN {"on"}
     ELSE {"on", CASE last = "on" -> "falseOff" [] last = "off" -> "sustained" [] OTHER -> "on"}
CanRead(n) == Is(n, {"fencing", "ordered"}) /\ daemon[n].reading # "sustained"
ReadPower(n) ==
  /\ CanRead(n)
  /\ \E r \in NextReadings(n) : daemon' = [daemon EXCEPT ![n].reading = r]
  /\ UNCHANGED <<link, power, order, holds, rank, owes, keepOff, faults, waited>>

ReadsOff(n, rule) ==
  IF rule \in Broken THEN daemon[n].reading # "on" ELSE daemon[n].reading = "sustained"

InTurn(n) ==
  /\ daemon[n].clock >= Turn(n) * Slot
  /\ daemon[n].clock <= Turn(n) * Slot + Window \/ "NoTurns" \in Broken

CanSendOff(n) ==
  \/ Is(n, {"fencing"}) /\ InTurn(n)
  \/ Is(n, {"fencing"}) /\ ReadsOff(n, "OneReadingSkipsDelay") /\ "AlwaysWaitForTurn" \notin Broken
  \/ Is(n, {"ordered"}) /\ InTurn(n) /\ order[Peer(n)] = None /\ power[Peer(n)] = "on"
SendOff(n) ==
  /\ CanSendOff(n)
  /\ order' = [order EXCEPT ![Peer(n)] = Latency]
  /\ owes' = [owes EXCEPT ![n] = ~keepOff[Peer(n)] \/ "SecondFenceReboots" \in Broken]
  /\ daemon' = Enter(n, "ordered", daemon[n].clock)
  /\ UNCHANGED <<link, power, holds, rank, keepOff, faults, waited>>

CanConfirm(n) ==
  \/ Is(n, {"ordered"}) /\ ReadsOff(n, "OneReadingConfirms")
  \/ Is(n, {"fencing"}) /\ daemon[n].reading # "on" /\ "ConfirmWithoutOrder" \in Broken
Confirm(n) ==
  /\ CanConfirm(n)
  /\ daemon' = [daemon EXCEPT ![n] = NewDaemon("alone")]
  /\ UNCHANGED <<link, power, order, holds, rank, owes, keepOff, faults, waited>>

(* After a fence, after a cancelled fence, or for an earlier daemon of this node. *)
CanPowerOn(n) == Is(n, {"new", "paired", "alone"}) /\ owes[n] /\ order[Peer(n)] = None
PowerOn(n) ==
  /\ CanPowerOn(n)
  /\ power' = [power EXCEPT ![Peer(n)] = IF @ = "fenced" THEN "on" ELSE @]
  /\ owes' = [owes EXCEPT ![n] = FALSE]
  /\ UNCHANGED <<link, order, holds, daemon, rank, keepOff, faults, waited>>

(* A daemon does not admit a peer that its own order may still power off. *)
OpenTerm ==
  /\ \A n \in Nodes :
       /\ Hears(n) /\ ~HasNews(n)
       /\ order[Peer(n)] = None \/ "AdmitDuringOrder" \in Broken
  /\ daemon' = [n \in Nodes |-> NewDaemon("paired")]
  /\ holds' = [n \in Nodes |-> TRUE]
  /\ owes' = [n \in Nodes |-> owes[n] /\ order[Peer(n)] # None]
  /\ keepOff' = [n \in Nodes |-> keepOff[n] /\ order[n] # None]
  /\ UNCHANGED <<link, power, order, rank, faults, waited>>

(* Rank 0 moves in the steps (0,1), (0,2), (1,2), (1,0). MovePriority takes the first. *)
MayChangeRank(n) ==
  /\ Hears(n) /\ Is(n, {"paired"})
  /\ ~daemon[n].extraRound \/ "RanksMoveWithoutTerm" \in Broken
AnswerRank(n) ==
  /\ MayChangeRank(n)
  /\ \/ rank[n] = 0 /\ rank[Peer(n)] = 2 /\ rank' = [rank EXCEPT ![n] = 1]
     \/ rank[n] = 2 /\ rank[Peer(n)] = 1 /\ rank' = [rank EXCEPT ![n] = 0]
  /\ UNCHANGED <<link, power, order, holds, daemon, owes, keepOff, faults, waited>>

-----------------------------------------------------------------------------
(* Hardware and time *)

LosePower(n, why) ==
  /\ power' = [power EXCEPT ![n] = IF @ = "on" THEN why ELSE @]
  /\ holds' = [holds EXCEPT ![n] = FALSE]
  /\ daemon' = [daemon EXCEPT ![n] = NewDaemon("down")]

CutPower(n) ==
  /\ order[n] # None /\ order' = [order EXCEPT ![n] = None]
  /\ LosePower(n, "fenced")
  /\ UNCHANGED <<link, rank, owes, keepOff, faults, waited>>

(* A node whose power failed may come back, but not faster than its BMC acts. *)
StartDaemon(n) ==
  /\ daemon[n].state = "down"
  /\ power[n] = "on" \/ (power[n] = "failed" /\ order[n] = None /\ ~keepOff[n])
  /\ power' = [power EXCEPT ![n] = "on"]
  /\ daemon' = [daemon EXCEPT ![n] = NewDaemon("new")]
  /\ owes' = [owes EXCEPT ![n] = @ /\ "OwedPowerNotOnDisk" \notin Broken]
  /\ waited' = [goal \in Goals |-> 0]
  /\ UNCHANGED <<link, order, holds, rank, keepOff, faults>>

Resume(n) ==
  /\ daemon[n].paused
  /\ daemon' = [daemon EXCEPT ![n].paused = FALSE]
  /\ UNCHANGED <<link, power, order, holds, rank, owes, keepOff, faults, waited>>

Reconnect ==
  /\ ~link /\ link' = TRUE
  /\ UNCHANGED <<power, order, holds, daemon, rank, owes, keepOff, faults, waited>>

Overdue(n) ==
  \/ order[n] = 0
  \/ HasNews(n)
  \/ Counts(n, {"paired"}) /\ daemon[n].clock = Detection + Skew
OverdueAtBmc(n) ==
  \/ CanSendOff(n) /\ daemon[n].clock = Turn(n) * Slot + Window
  \/ Goals # {} /\ (CanPowerOn(n) \/ CanSendOff(n) \/ CanConfirm(n))
  \/ Goals # {} /\ power[Peer(n)] # "on" /\ CanRead(n)
NextClock(n) ==
  LET clock == daemon[n].clock
  IN CASE Counts(n, {"paired"}) -> IF Hears(n) THEN 0 ELSE clock + 1
       [] Counts(n, {"fencing", "ordered"}) ->
            IF clock < Round - 1 THEN clock + 1
            ELSE IF {"NoTurns", "NoRetry"} \cap Broken = {} THEN 0 ELSE clock
       [] OTHER -> clock
Tick ==
  /\ \A n \in Nodes : ~Overdue(n)
  /\ \E reachable \in {TRUE, "unreachable" \notin Faults} :
       /\ reachable => \A n \in Nodes : ~OverdueAtBmc(n)
       /\ waited' = [goal \in Goals |->
            IF reachable /\ \E n \in Nodes : WaitsFor(n, goal) THEN waited[goal] + 1 ELSE 0]
  /\ order' = [n \in Nodes |-> IF order[n] = None THEN None ELSE order[n] - 1]
  /\ daemon' = [n \in Nodes |-> [daemon[n] EXCEPT !.clock = NextClock(n)]]
  /\ UNCHANGED <<link, power, holds, rank, owes, keepOff, faults>>

-----------------------------------------------------------------------------
(* Faults and commands *)

(* With "briefContact", a fault can come when only one node has heard the other again. *)
Fault(kind) ==
  /\ kind \in Faults /\ faults < MaxFaults /\ faults' = faults + 1
  /\ "briefContact" \in Faults \/ \A n \in Nodes : ~HasNews(n)
  /\ waited' = [goal \in Goals |-> 0]

Split ==
  /\ Fault("split") /\ link /\ link' = FALSE
  /\ UNCHANGED <<power, order, holds, daemon, rank, owes, keepOff>>

PowerFails(n) ==
  /\ Fault("powerLoss") /\ power[n] = "on" /\ LosePower(n, "failed")
  /\ UNCHANGED <<link, order, rank, owes, keepOff>>

Crash(n) ==
  /\ Fault("crash") /\ Running(n)
  /\ daemon' = [daemon EXCEPT ![n] = NewDaemon("down")]
  /\ UNCHANGED <<link, power, order, holds, rank, owes, keepOff>>

Pause(n) ==
  /\ Fault("pause") /\ Is(n, {"paired", "fencing", "ordered"})
  /\ daemon' = [daemon EXCEPT ![n].paused = TRUE, ![n].reading = "on"]
  /\ UNCHANGED <<link, power, order, holds, rank, owes, keepOff>>

MovePriority(n) ==
  /\ Fault("priority") /\ MayChangeRank(n) /\ rank[n] = 1 /\ rank[Peer(n)] = 0
  /\ rank' = [rank EXCEPT ![n] = IF "TakeRankWithoutAsking" \in Broken THEN 0 ELSE 2]
  /\ UNCHANGED <<link, power, order, holds, daemon, owes, keepOff>>

(* hactl fence now PEER --off *)
FenceNowOff(n) ==
  /\ Fault("fenceNowOff") /\ Together /\ order[n] = None
  /\ keepOff' = [keepOff EXCEPT ![Peer(n)] = TRUE]
  /\ order' = [order EXCEPT ![Peer(n)] = Latency]
  /\ owes' = [owes EXCEPT ![n] = FALSE]
  /\ UNCHANGED <<link, power, holds, daemon, rank>>

(* hactl fence confirm PEER, by an administrator who is right *)
FenceConfirm(n) ==
  /\ Fault("fenceConfirm") /\ Running(n) /\ power[Peer(n)] # "on"
  /\ keepOff' = [keepOff EXCEPT ![Peer(n)] = TRUE]
  /\ owes' = [owes EXCEPT ![n] = @ /\ "ConfirmKeepsOwedPower" \in Broken]
  /\ daemon' = [daemon EXCEPT ![n] = NewDaemon(IF Is(n, {"new"}) THEN "new" ELSE "alone")]
  /\ UNCHANGED <<link, power, order, holds, rank>>

Next ==
  \/ Tick \/ OpenTerm \/ Split \/ Reconnect
  \/ \E n \in Nodes :
       \/ Detect(n) \/ HearPeer(n) \/ ReadPower(n) \/ SendOff(n) \/ Confirm(n) \/ PowerOn(n)
       \/ AnswerRank(n) \/ CutPower(n) \/ StartDaemon(n) \/ Resume(n)
       \/ PowerFails(n) \/ Crash(n) \/ Pause(n) \/ MovePriority(n)
       \/ FenceNowOff(n) \/ FenceConfirm(n)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties *)

OneSurvives == \E n \in Nodes : power[n] # "fenced"

NeverTwice == \A n \in Nodes : daemon[n].state = "alone" => ~holds[Peer(n)]

OffStaysOff == [][\A n \in Nodes : keepOff[n] /\ power[n] # "on" => power'[n] # "on"]_vars

(* Liveness, as deadlines that hold while the fault lasts. *)
DeadNodeIsTakenOver ==
  LET rounds == IF \E n \in Nodes : daemon[n].extraRound THEN 2 ELSE 1
  IN (\E n \in Nodes : WaitsFor(n, "takeover"))
       => waited["takeover"] <= Detection + Skew + rounds * Round + Latency
TakeoverFitsWindow == waited["takeover"] <= Detection + Skew + 2 * Slot + Latency
OffNodeIsTakenOverQuickly == waited["quickTakeover"] <= Detection + Skew
FencedNodeIsPoweredOn == waited["powerOn"] <= Detection + Skew + 2 * Latency

(* These must be violated: they show that the model reaches the interesting states. *)
NoTakeoverByRankTwo == \A n \in Nodes : ~(Is(n, {"alone"}) /\ rank[n] = 2 /\ ~link)
NoOrderOutlivesItsFence == \A n \in Nodes : ~(Hears(n) /\ Is(n, {"paired"}) /\ owes[n])
=============================================================================
