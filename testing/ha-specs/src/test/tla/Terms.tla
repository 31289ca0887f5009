-------------------------------- MODULE Terms --------------------------------
(* Terms, the replicated log and the last-man record. See docs/development/specifications.md.

   There is no time here. Fencing.tla justifies that Fence is one step, and Leases.tla that
   an old leader stops acting. Every write to a disk is a step of its own, so a crash can
   come between any two. A node reads its leader's state instead of a message, as late as it
   likes; a split is a period in which it does not. *)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
  Witnesses,  \* {} or {"w"}
  Faults,     \* the kinds of fault and command that can happen
  MaxFaults,  \* how many of them happen
  MaxTerms,   \* how many terms are proposed
  MaxWrites,  \* how many entries are written, apart from those that begin a term
  Broken      \* the rules that are disabled; {} is the product

Servers == {"a", "b"}
Nodes == Servers \cup Witnesses
Peer(n) == IF n = "a" THEN "b" ELSE "a"
Leap == 100

VARIABLES
  power,        \* the node is powered on
  incarnation,  \* counts the node's daemons
  holds,        \* resources may be running on the node
  disk,         \* survives a crash: see Disk
  daemon,       \* does not: see NewDaemon
  committed,    \* every log that a leader has acknowledged
  used          \* faults, terms and writes so far
vars == <<power, incarnation, holds, disk, daemon, committed, used>>

Entry(term, leader) == [term |-> term, leader |-> leader]
Last(log) == log[Len(log)]
IsPrefix(x, y) == Len(x) <= Len(y) /\ SubSeq(y, 1, Len(x)) = x
Newer(x, y) == Last(x).term > Last(y).term \/ (Last(x).term = Last(y).term /\ Len(x) > Len(y))

(* lastMan is "no", "yes", or "ordered" after hactl quorum force. *)
Disk(promised, log, lastMan) == [promised |-> promised, log |-> log, lastMan |-> lastMan]

NewDaemon ==
  [role      |-> "free",  \* or "bound"; as leader "asking", "beginning" or "open"
   members   |-> {},      \* of the term that it leads
   restarted |-> {},      \* members that are no longer the incarnation named in the proposal
   answered  |-> {},      \* members that have promised, or later have stored the whole log
   newest    |-> <<>>,    \* the newest log that came with a promise
   companion |-> FALSE,   \* it has been in an open term with the peer
   heard     |-> 0,       \* the peer's newest incarnation that it knows
   off       |-> 0,       \* the peer's incarnation that is confirmed off
   trusted   |-> FALSE]   \* it may use the last-man record on its disk

InRole(d, role) ==
  [d EXCEPT !.role = role, !.members = {}, !.restarted = {}, !.answered = {}, !.newest = <<>>]
Hearing(d, n, from) ==
  IF Witnesses = {} /\ Peer(n) \in from THEN [d EXCEPT !.heard = incarnation[Peer(n)]] ELSE d

(* Node a led term 1 as the last man, when a snapshot of it was taken. Now it leads all nodes. *)
Snapshot == Disk(1, <<Entry(1, "a")>>, "yes")
Init ==
  LET log == Append(Snapshot.log, Entry(2, "a"))
      member == [NewDaemon EXCEPT !.role = "bound", !.companion = TRUE, !.heard = 1]
      leader == [member EXCEPT !.role = "open", !.members = Nodes, !.answered = Nodes]
  IN /\ power = [n \in Nodes |-> TRUE]
     /\ incarnation = [n \in Nodes |-> 1]
     /\ holds = [n \in Nodes |-> TRUE]
     /\ disk = [n \in Nodes |-> Disk(2, log, "no")]
     /\ daemon = [n \in Nodes |-> IF n = "a" THEN leader ELSE member]
     /\ committed = {log}
     /\ used = [faults |-> 0, terms |-> 0, writes |-> 0]

MayBeAlone(n) ==
  \/ disk[n].lastMan # "no" /\ (daemon[n].trusted \/ "TrustOldRecord" \in Broken)
  \/ "NoRecordNeeded" \in Broken /\ ~daemon[n].companion
HasQuorum(n, members) ==
  2 * Cardinality(members) > Cardinality(Nodes) \/ (Witnesses = {} /\ MayBeAlone(n))

-----------------------------------------------------------------------------
(* Terms *)

(* The proposer may or may not have heard of the others' terms. *)
Propose(n) ==
  /\ power[n] /\ used.terms < MaxTerms /\ used' = [used EXCEPT !.terms = @ + 1]
  /\ \E members \in SUBSET Nodes, known \in Nodes :
       /\ n \in members /\ known \in members /\ HasQuorum(n, members)
       /\ \A m \in members : power[m]
       /\ disk[known].promised >= disk[n].promised
       /\ LET leap == disk[n].lastMan = "ordered" /\ "NoLeap" \notin Broken
          IN disk' = [disk EXCEPT ![n].promised = disk[known].promised + IF leap THEN Leap ELSE 1]
       /\ daemon' = [daemon EXCEPT ![n] =
            [Hearing(InRole(@, "asking"), n, members) EXCEPT
               !.members = members, !.answered = {n}, !.newest = disk[n].log,
               !.trusted = @ \/ (members # {n} /\ "HearingTrustsRecord" \in Broken)]]
  /\ UNCHANGED <<power, incarnation, holds, committed>>

Awaits(l, n, roles) ==
  /\ power[n] /\ daemon[l].role \in roles
  /\ n \in daemon[l].members \ (daemon[l].answered \cup daemon[l].restarted)

(* One write stores the promise and clears the last-man record. *)
Promise(n, l) ==
  /\ Awaits(l, n, {"asking"})
  /\ \/ disk[l].promised > disk[n].promised
     \/ disk[l].promised = disk[n].promised /\ "PromiseTwice" \in Broken
  /\ disk' = [disk EXCEPT
       ![n].promised = disk[l].promised,
       ![n].lastMan = IF "FollowerKeepsRecord" \in Broken THEN @ ELSE "no"]
  /\ daemon' = [daemon EXCEPT
       ![n] = Hearing(InRole(@, "bound"), n, {l}),
       ![l].answered = @ \cup {n},
       ![l].newest = IF Newer(disk[n].log, @) /\ "NoFetch" \notin Broken THEN disk[n].log ELSE @]
  /\ UNCHANGED <<power, incarnation, holds, committed, used>>

AllAnswered(l, role) == daemon[l].role = role /\ daemon[l].answered = daemon[l].members

Fetch(l) ==
  /\ AllAnswered(l, "asking") /\ disk[l].log # daemon[l].newest
  /\ disk' = [disk EXCEPT ![l].log = daemon[l].newest]
  /\ UNCHANGED <<power, incarnation, holds, daemon, committed, used>>

AppendEntry(l, role) ==
  /\ disk' = [disk EXCEPT ![l].log = Append(@, Entry(disk[l].promised, l))]
  /\ daemon' = [daemon EXCEPT ![l].role = role, ![l].answered = {l}, ![l].newest = <<>>]

Begin(l) ==
  /\ AllAnswered(l, "asking") /\ disk[l].log = daemon[l].newest
  /\ HasQuorum(l, daemon[l].members)
  /\ AppendEntry(l, "beginning")
  /\ UNCHANGED <<power, incarnation, holds, committed, used>>

Write(l) ==
  /\ daemon[l].role = "open" /\ AppendEntry(l, "open")
  /\ used.writes < MaxWrites /\ used' = [used EXCEPT !.writes = @ + 1]
  /\ UNCHANGED <<power, incarnation, holds, committed>>

Follows(n, l) == daemon[n].role = "bound" /\ disk[n].promised = disk[l].promised

Store(n, l) ==
  /\ Awaits(l, n, {"beginning", "open"})
  /\ Follows(n, l) \/ (daemon[n].role = "bound" /\ "StoreForOldTerm" \in Broken)
  /\ disk' = [disk EXCEPT ![n].log = disk[l].log]
  /\ daemon' = [daemon EXCEPT ![l].answered = @ \cup {n}]
  /\ UNCHANGED <<power, incarnation, holds, committed, used>>

MustClear(l) ==
  disk[l].lastMan # "no" /\ daemon[l].members # {l} /\ "LeaderKeepsRecord" \notin Broken

ClearRecord(l) ==
  /\ AllAnswered(l, "beginning") /\ MustClear(l)
  /\ disk' = [disk EXCEPT ![l].lastMan = "no"]
  /\ UNCHANGED <<power, incarnation, holds, daemon, committed, used>>

(* The first commit opens the term. Its members may then start resources. *)
Commit(l) ==
  /\ daemon[l].role \in {"beginning", "open"} /\ ~MustClear(l) /\ disk[l].log \notin committed
  /\ daemon[l].answered = daemon[l].members \/ "CommitAlone" \in Broken
  /\ committed' = committed \cup {disk[l].log}
  /\ holds' = [n \in Nodes |-> holds[n] \/ n = l \/ (n \in daemon[l].members /\ Follows(n, l))]
  /\ daemon' = [daemon EXCEPT ![l].role = "open", ![l].companion = @ \/ daemon[l].members # {l}]
  /\ UNCHANGED <<power, incarnation, disk, used>>

LearnCommit(n) ==
  /\ Witnesses = {} /\ daemon[n].role = "bound"
  /\ disk[n].log \in committed /\ Last(disk[n].log).term = disk[n].promised
  /\ daemon' = [daemon EXCEPT ![n].companion = TRUE]
  /\ UNCHANGED <<power, incarnation, holds, disk, committed, used>>

-----------------------------------------------------------------------------
(* The last-man record *)

Fault(kind) ==
  kind \in Faults /\ used.faults < MaxFaults /\ used' = [used EXCEPT !.faults = @ + 1]

PowerOff(n) == power' = [power EXCEPT ![n] = FALSE] /\ holds' = [holds EXCEPT ![n] = FALSE]

Fence(n) ==
  /\ Fault("fence") /\ power[n] /\ disk[n].lastMan = "no"
  /\ daemon[n].companion \/ "FenceAfterBoot" \in Broken
  /\ PowerOff(Peer(n))
  /\ daemon' = [daemon EXCEPT ![n].off = incarnation[Peer(n)], ![Peer(n)] = NewDaemon]
  /\ UNCHANGED <<incarnation, disk, committed>>

Record(n, kind) ==
  /\ disk[n].lastMan = "no" /\ disk' = [disk EXCEPT ![n].lastMan = kind]
  /\ daemon' = [daemon EXCEPT ![n] = [InRole(@, "free") EXCEPT !.trusted = TRUE]]

WriteRecord(n) ==
  /\ daemon[n].off > 0
  /\ daemon[n].off >= daemon[n].heard \/ "IgnoreIncarnation" \in Broken
  /\ Record(n, "yes")
  /\ UNCHANGED <<power, incarnation, holds, committed, used>>

(* hactl quorum force, by an administrator who is right that the peer is off *)
LeadAlone(n) ==
  /\ Fault("leadAlone") /\ power[n] /\ ~power[Peer(n)] /\ ~daemon[n].companion
  /\ Record(n, "ordered")
  /\ UNCHANGED <<power, incarnation, holds, committed>>

(* A daemon that finds a record after a boot reads the peer's power first. *)
CheckPeer(n) ==
  /\ power[n] /\ disk[n].lastMan # "no" /\ ~daemon[n].trusted
  /\ \/ ~power[Peer(n)] \/ "OneReadingTrustsRecord" \in Broken
     \/ "bmcUnreachable" \in Faults \* The rest of the network answers.
     \/ "unplugged" \in Faults /\ "TrustWithoutNetwork" \in Broken
  /\ daemon' = [daemon EXCEPT ![n].trusted = TRUE]
  /\ UNCHANGED <<power, incarnation, holds, disk, committed, used>>

-----------------------------------------------------------------------------
(* Crashes *)

(* A copy of the record in the run directory survives a restart of the daemon, but not a boot. *)
Restart(n) ==
  /\ incarnation' = [incarnation EXCEPT ![n] = @ + 1]
  /\ daemon' = [m \in Nodes |->
       IF m = n THEN [NewDaemon EXCEPT !.trusted = daemon[n].trusted]
       ELSE [daemon[m] EXCEPT !.restarted = @ \cup ({n} \cap daemon[m].members)]]

Boot(n) ==
  /\ ~power[n] /\ power' = [power EXCEPT ![n] = TRUE] /\ Restart(n)
  /\ UNCHANGED <<holds, disk, committed, used>>

(* The daemon restarts, and the node's resources keep running. *)
Crash(n) ==
  /\ Fault("crash") /\ power[n] /\ Restart(n)
  /\ UNCHANGED <<power, holds, disk, committed>>

PowerFails(n) ==
  /\ Fault("powerLoss") /\ power[n] /\ PowerOff(n)
  /\ daemon' = [daemon EXCEPT ![n] = NewDaemon]
  /\ UNCHANGED <<incarnation, disk, committed>>

RestoreSnapshot ==
  /\ Fault("restore") /\ ~power["a"] /\ disk' = [disk EXCEPT !["a"] = Snapshot]
  /\ UNCHANGED <<power, incarnation, holds, daemon, committed>>

Next ==
  \/ \E l \in Servers :
       \/ Propose(l) \/ Fetch(l) \/ Begin(l) \/ Write(l) \/ ClearRecord(l) \/ Commit(l)
       \/ \E n \in Nodes : Promise(n, l) \/ Store(n, l)
  \/ \E n \in Servers :
       LearnCommit(n) \/ Fence(n) \/ WriteRecord(n) \/ LeadAlone(n) \/ CheckPeer(n)
  \/ \E n \in Nodes : Boot(n) \/ Crash(n) \/ PowerFails(n)
  \/ RestoreSnapshot

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties *)

OneLeaderPerTerm == \A x, y \in committed : Last(x).term = Last(y).term => Last(x) = Last(y)

(* Every leader commits its whole log, so each has all that was acknowledged before. *)
NothingLost == \A x, y \in committed : IsPrefix(x, y) \/ IsPrefix(y, x)

LeadsAlone(n) == daemon[n].role = "open" /\ daemon[n].members = {n}
NeverTwice == \A n \in Servers : LeadsAlone(n) => ~holds[Peer(n)]

(* These must be violated: they show that the model reaches the interesting states. *)
NoLastManAfterRestart == \A n \in Servers : ~(LeadsAlone(n) /\ ~daemon[n].companion)
NoRejoinAfterLastMan ==
  \A n \in Servers : ~(daemon[n].role = "open" /\ daemon[n].members = Nodes /\ daemon[n].trusted)
NoTermWithWitnessAlone == ~(daemon["b"].role = "open" /\ daemon["b"].members = {"b", "w"})
=============================================================================
