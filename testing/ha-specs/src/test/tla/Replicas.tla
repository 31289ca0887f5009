------------------------------ MODULE Replicas ------------------------------
(* Two replicas of a volume, with disks that fail and return, and two sides that notice a lost
   connection at different times. See docs/development/specifications.md.

   The model has no epoch numbers. Instead, setting a mark discards the evidence for the previous
   one. The replicated log is always available, and a node that is down counts as fenced. *)
EXTENDS Integers

CONSTANTS
  Faults,  \* number of crashes, disk failures and link cuts
  Broken   \* the rules that are disabled; {} is the product

Nodes == {"a", "b"}
Peer(n) == IF n = "a" THEN "b" ELSE "a"
Rule(name) == name \notin Broken

VARIABLES
  up,        \* the nodes that run
  attached,  \* the nodes that run and whose disk works
  connected, \* whether the connection really works
  believes,  \* the nodes whose DRBD reports a connection
  primary,
  frozen,    \* the Primary waits for the fence-peer handler
  current,   \* the disks that have every acknowledged write
  syncing,   \* on disk: the state Inconsistent
  flagged,   \* on disk: the flag for an open connection, or for the role Primary
  ahead,     \* on disk: the bitmap has writes that the peer lacks
  marked,
  evidence,  \* <<n, m>>: the agent on n has confirmed the replica on m
  lifting,   \* the marks whose removal is on its way into the log
  budget
kernel == <<up, attached, connected, believes, primary, frozen>>
disks == <<current, syncing, flagged, ahead>>
log == <<marked, evidence, lifting>>
vars == <<kernel, disks, log, budget>>

\* DRBD's opinion. A stale disk can be UpToDate.
UpToDate == attached \ syncing

Init ==
  /\ up = Nodes /\ attached = Nodes /\ connected = TRUE /\ believes = Nodes
  /\ primary = {"a"} /\ frozen = FALSE
  /\ current = Nodes /\ syncing = {} /\ flagged = Nodes /\ ahead = {}
  /\ marked = {} /\ evidence = {} /\ lifting = {} /\ budget = Faults

-----------------------------------------------------------------------------
(* DRBD *)

Reached(n) == IF connected THEN attached ELSE attached \cap {n}
Serves(n) == n \in primary /\ ~frozen /\ (n \in believes => connected)

Write(n) ==
  /\ Serves(n) /\ Reached(n) \ syncing # {}
  /\ current' = current \cap Reached(n)
  /\ ahead' = IF Reached(n) = Nodes THEN ahead ELSE ahead \cup Reached(n)
  /\ UNCHANGED <<kernel, syncing, flagged, log, budget>>

Notice(n) ==
  /\ n \in believes /\ ~connected
  /\ believes' = believes \ {n} /\ frozen' = (frozen \/ n \in primary)
  /\ flagged' = flagged \ ((attached \cap {n}) \ primary)
  /\ UNCHANGED <<up, attached, connected, primary, current, syncing, ahead, log, budget>>

\* Only two disks can be compared. A Primary without a disk refuses older data.
Connect ==
  /\ up = Nodes /\ believes = {}
  /\ \A n \in primary \ attached : Peer(n) \in current
  \* The limit: no failed Secondary reconnects to a Primary before the handler has marked it.
  /\ frozen /\ Rule("FailedDiskReconnects") => Nodes \ attached \subseteq flagged
  /\ connected' = TRUE /\ believes' = Nodes /\ frozen' = FALSE
  /\ flagged' = flagged \cup attached
  /\ syncing' = IF attached = Nodes THEN Nodes \ current ELSE syncing
  /\ UNCHANGED <<up, attached, primary, current, ahead, log, budget>>

FinishResync ==
  /\ connected /\ attached = Nodes /\ syncing # {}
  /\ current' = Nodes /\ syncing' = {} /\ ahead' = {}
  /\ UNCHANGED <<kernel, flagged, log, budget>>

-----------------------------------------------------------------------------
(* The cluster *)

MarkIf(needed, n) ==
  IF needed
  THEN /\ marked' = marked \cup {n}
       /\ evidence' = {e \in evidence : e[2] # n}
       /\ lifting' = IF Rule("LiftAnyEpoch") THEN lifting \ {n} ELSE lifting
  ELSE UNCHANGED log

Handler(n) ==
  /\ frozen /\ n \in (primary \cap UpToDate) \ marked
  /\ frozen' = FALSE /\ MarkIf(TRUE, Peer(n))
  /\ UNCHANGED <<up, attached, connected, believes, primary, disks, budget>>

Monitor(n) ==
  /\ connected /\ marked = {} /\ UpToDate = {n} /\ MarkIf(TRUE, Peer(n))
  /\ UNCHANGED <<kernel, disks, budget>>

Proves(source) ==
  \/ source \in UpToDate \cup (attached \cap marked)
  \/ source \notin attached /\ (source \in primary \/ ~Rule("TrustDisklessPeer"))

\* A node that has not noticed a cut has an old view. The marked side may then confirm anything.
Confirm(n, m) ==
  /\ n \in believes /\ m \in marked \cap UpToDate
  /\ Proves(Peer(m)) \/ (n = m /\ ~connected)
  /\ evidence' = evidence \cup {<<n, m>>}
  /\ UNCHANGED <<kernel, disks, marked, lifting, budget>>

DecideLift(m) ==
  /\ <<m, m>> \in evidence /\ (<<Peer(m), m>> \in evidence \/ ~Rule("OneSideConfirms"))
  /\ lifting' = lifting \cup {m}
  /\ UNCHANGED <<kernel, disks, marked, evidence, budget>>

CommitLift(m) ==
  /\ m \in lifting
  /\ marked' = marked \ {m} /\ lifting' = lifting \ {m} /\ evidence' = {e \in evidence : e[2] # m}
  /\ UNCHANGED <<kernel, disks, budget>>

Promote(n) ==
  /\ primary = {} /\ n \in UpToDate \ marked /\ (n \in believes => connected)
  /\ connected \/ Peer(n) \notin up \ marked
  /\ primary' = {n} /\ flagged' = flagged \cup {n}
  /\ MarkIf(~(connected /\ UpToDate = Nodes) /\ Rule("PromoteWithoutMark"), Peer(n))
  /\ UNCHANGED <<up, attached, connected, believes, frozen, current, syncing, ahead, budget>>

Demote ==
  /\ primary' = {} /\ frozen' = FALSE
  /\ flagged' = flagged \ ((primary \cap attached) \ believes)
  /\ UNCHANGED <<up, attached, connected, believes, current, syncing, ahead, log, budget>>

\* A failed disk returns with its old contents. The peer has noticed the crash by now.
Boot(n) ==
  /\ n \notin up /\ believes = {}
  /\ up' = up \cup {n} /\ attached' = attached \cup {n} /\ flagged' = flagged \ {n}
  /\ MarkIf(n \in flagged /\ ~(n \in ahead /\ Peer(n) \in marked) /\ Rule("TrustReturnedDisk"), n)
  /\ UNCHANGED <<connected, believes, primary, frozen, current, syncing, ahead, budget>>

-----------------------------------------------------------------------------
(* Faults *)

Cut == connected /\ connected' = FALSE /\ UNCHANGED <<up, attached, believes, primary, frozen>>

FailDisk(n) ==
  /\ n \in attached /\ attached' = attached \ {n}
  /\ UNCHANGED <<up, connected, believes, primary, frozen>>

Crash(n) ==
  /\ n \in up /\ up' = up \ {n} /\ attached' = attached \ {n}
  /\ connected' = FALSE /\ believes' = believes \ {n}
  /\ primary' = primary \ {n} /\ frozen' = (frozen /\ n \notin primary)

Fault ==
  /\ budget > 0 /\ budget' = budget - 1 /\ UNCHANGED <<disks, log>>
  /\ Cut \/ \E n \in Nodes : FailDisk(n) \/ Crash(n)

Recover ==
  \/ Connect \/ FinishResync
  \/ \E n \in Nodes :
       \/ Notice(n) \/ Handler(n) \/ Monitor(n) \/ Confirm(n, n) \/ Confirm(n, Peer(n))
       \/ DecideLift(n) \/ CommitLift(n) \/ Promote(n) \/ Boot(n)

Next == Recover \/ Demote \/ Fault \/ \E n \in Nodes : Write(n)
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties *)

\* Every disk that a Primary can read has every acknowledged write.
NothingLost == \A n \in Nodes : Serves(n) => Reached(n) \ syncing \subseteq current

\* With two working disks, the cluster does not stop before the volume is promoted and redundant.
Recovers ==
  attached = Nodes => ENABLED (Recover /\ vars' # vars) \/ (primary # {} /\ marked = {} /\ current = Nodes)

\* Reachability: TLC must violate this.
NeverBothMarked == marked # Nodes
=============================================================================
