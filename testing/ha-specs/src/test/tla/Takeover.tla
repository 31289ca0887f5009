------------------------------ MODULE Takeover ------------------------------
(***************************************************************************)
(* The takeover window of ADR 11, for one volume on two nodes. Node A is   *)
(* the Primary. Node B may take over only if A is confirmed off within the *)
(* window. After the window and a margin, A writes without B.              *)
(*                                                                         *)
(* No action has to happen, so every pause, slow disk, dead BMC and late   *)
(* power-off is covered. DRBD and the heartbeats fail independently.       *)
(* Leases.tla shows that B's lease ends before A assumes so; the margin    *)
(* covers the drift of the clocks during the window.                       *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Window, Broken

VARIABLES
  a,        \* "member", "apart", "restarted" (only the daemon), "left" or "off"
  b,        \* "member", "apart", "restarted" or "promoted"
  ageA,     \* time since the end of the last lease that A granted
  ageB,     \* time since B last had a lease
  drifted,  \* B's clock has already lost a tick
  allowed,  \* whether the log lets A continue: the setting, the roles, no migration
  change,   \* an entry that inverts this: "none", "pending" on both disks, or
            \* known as committed only to "a" or to "b"
  record,   \* A has recorded that it continues alone
  mark,     \* the log marks B's replica as outdated
  drbd,     \* "connected", "frozen", "alone" or "down"
  stale,    \* B's replica lacks an acknowledged write
  powerOff  \* a power-off was sent within the window; only a broken variant relies on this

vars == <<a, b, ageA, ageB, drifted, allowed, change, record, mark, drbd, stale, powerOff>>
clocks == <<ageA, ageB, drifted>>
log == <<allowed, change>>

Has(defect) == defect \in Broken
Margin == IF Has("NoMargin") THEN 0 ELSE 1
Inc(age) == IF age > Window THEN age ELSE age + 1
Together == a = "member" /\ b = "member"

\* The values that may be committed, as far as a node knows.
Views(node) ==
  IF change = node THEN {~allowed}
  ELSE IF change = "none" \/ Has("IgnorePending") THEN {allowed}
  ELSE BOOLEAN

HasRight == ageB < Window \/ TRUE \notin Views("b")

Init ==
  /\ a = "member" /\ b = "member" /\ ageA = 0 /\ ageB = 0 /\ drifted = FALSE
  /\ allowed \in BOOLEAN /\ change = "none" /\ record = FALSE /\ mark = FALSE
  /\ drbd = "connected" /\ stale = FALSE /\ powerOff = FALSE

\* B's time runs even if B has not noticed the loss.
Tick ==
  /\ ~Together
  /\ ageA' = IF a = "member" THEN 0 ELSE Inc(ageA)
  /\ \/ /\ ageB' = IF b = "member" /\ Has("CountFromNotice") THEN 0
                   ELSE IF ageB = Window THEN ageB ELSE ageB + 1
        /\ UNCHANGED drifted
     \/ ~drifted /\ drifted' = TRUE /\ UNCHANGED ageB
  /\ UNCHANGED <<a, b, log, record, mark, drbd, stale, powerOff>>

Reconfigure ==
  /\ Together
  /\ \/ change = "none" /\ change' = "pending" /\ UNCHANGED allowed
     \/ change = "pending" /\ change' \in {"a", "b"} /\ UNCHANGED allowed
     \/ change \in {"a", "b"} /\ change' = "none" /\ allowed' = ~allowed
  /\ UNCHANGED <<a, b, clocks, record, mark, drbd, stale, powerOff>>

FaultA ==
  /\ \/ a = "member" /\ a' = "apart" /\ UNCHANGED drbd
     \/ a' = "restarted" /\ UNCHANGED drbd
     \/ a # "off" /\ a' \in {"left", "off"} /\ drbd' = "down"
  /\ record' = (record /\ ~Has("RecordInMemory"))
  /\ UNCHANGED <<b, clocks, log, mark, stale, powerOff>>

FaultB ==
  /\ \/ b = "member" /\ b' = "apart" /\ UNCHANGED ageB
     \/ b # "promoted" /\ b' = "restarted" /\ ageB' = 0
  /\ UNCHANGED <<a, ageA, drifted, log, record, mark, drbd, stale, powerOff>>

Replication ==
  /\ \/ drbd = "connected" /\ drbd' = "frozen" /\ UNCHANGED stale
     \/ drbd = "frozen" /\ (record \/ (Together /\ mark)) /\ drbd' = "alone" /\ stale' = TRUE
     \/ /\ b # "promoted" /\ (drbd = "down" => Together)
        /\ drbd' = "connected" /\ stale' = FALSE
  /\ UNCHANGED <<a, b, clocks, log, record, mark, powerOff>>

\* Replicas.tla checks how marks are set and lifted while there is a leader.
Marking ==
  /\ Together /\ drbd # "down" /\ mark' = (drbd # "connected")
  /\ UNCHANGED <<a, b, clocks, log, record, drbd, stale, powerOff>>

ContinueAlone ==
  /\ a = "apart" /\ drbd = "frozen" /\ ageA >= Window + Margin /\ Views("a") = {TRUE}
  /\ record' = TRUE
  /\ UNCHANGED <<a, b, clocks, log, mark, drbd, stale, powerOff>>

\* FaultA includes the effect of the command, at any later time.
SendPowerOff ==
  /\ Has("TrustEarlyCommand") /\ b = "apart" /\ HasRight /\ powerOff' = TRUE
  /\ UNCHANGED <<a, b, clocks, log, record, mark, drbd, stale>>

Promote ==
  /\ b = "apart" \/ (b = "restarted" /\ Has("RightSurvivesRestart"))
  /\ \/ a = "off" /\ (HasRight \/ powerOff)
     \/ a = "left" /\ (HasRight \/ Has("TrustLateShutdown"))
  /\ ~mark /\ b' = "promoted"
  /\ UNCHANGED <<a, clocks, log, record, mark, drbd, stale, powerOff>>

\* Heartbeats return, but too briefly for a term.
Heartbeat ==
  /\ Has("HeartbeatRenews") /\ a = "apart" /\ ageA' = 0 /\ ageB' = 0
  /\ UNCHANGED <<a, b, drifted, log, record, mark, drbd, stale, powerOff>>

\* The mark is among the entries that open the term. A may not learn that it has opened.
Merge ==
  /\ a \in {"apart", "restarted"} /\ b \in {"apart", "restarted"}
  /\ mark' = (mark \/ (record /\ ~Has("MarkAfterMerge")))
  /\ b' = "member" /\ ageA' = 0 /\ ageB' = 0 /\ drifted' = FALSE
  /\ (a' = "member" /\ record' = FALSE) \/ UNCHANGED <<a, record>>
  /\ UNCHANGED <<log, drbd, stale, powerOff>>

Next ==
  \/ Tick \/ Reconfigure \/ FaultA \/ FaultB \/ Replication \/ Marking
  \/ ContinueAlone \/ SendPowerOff \/ Promote \/ Heartbeat \/ Merge

Spec == Init /\ [][Next]_vars

NothingLost == b = "promoted" => ~stale         \* S15
OneWriter == b = "promoted" => drbd = "down"    \* S1

NeverWritesAlone == ~(drbd = "alone" /\ ~mark)
NeverTakesOver == ~(b = "promoted" /\ Views("b") = {TRUE})
=============================================================================
