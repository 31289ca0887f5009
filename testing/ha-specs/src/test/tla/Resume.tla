------------------------------- MODULE Resume -------------------------------
(***************************************************************************)
(* A Primary resumes its writes before its lost peer is fenced (ADR 16).   *)
(* Two servers have one volume with one VM. The third voter, "w", is a     *)
(* witness or a server without a replica. Each node has its own log.       *)
(*                                                                         *)
(* In the first term, the roles change and the VM migrates, while the log  *)
(* lags behind. Every later term has one server and "w". Its election and  *)
(* its commits are atomic (see Terms.tla). The other server may keep       *)
(* running, and finish the promotion or migration that it has begun.       *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Third,   \* "voter", or "nas" for a fence disk instead of it
          Restore, \* of "w": "never", "afterResume", "withMemory" or "afterFence"
          Broken   \* the rules to disable

Servers == {"a", "b"}
Peer(s) == IF s = "a" THEN "b" ELSE "a"
Rule(name) == name \notin Broken

VARIABLES
  connected, \* DRBD's connection, which fails independently of the heartbeats
  primary,
  promoting, \* the server with a promotion in flight
  migrating, \* the leader of the first term has begun a migration, and has not ended it
  vm,        \* the server that has the VM
  resumed,   \* the servers whose fence-peer handler has allowed writes
  stale,     \* the replicas that lack an acknowledged write
  committed, \* the first term's facts that are on every disk
  pending,   \* the first term's latest facts on each server's disk
  log,       \* the later terms on each disk
  leader,    \* "both" in the first term, later a server or "none"
  witness,   \* the incarnation of "w"
  fenced     \* whether a handler has relied on a fence
volume == <<connected, primary, promoting, migrating, vm, resumed, stale>>
first == <<committed, pending>>
later == <<log, leader, witness, fenced>>
vars == <<volume, first, later>>

Facts == [primary |-> primary, migrating |-> migrating]
FirstTerm == [term |-> 1, index |-> 0, marked |-> {}, secondary |-> {}, off |-> {}, witness |-> 1]
Newer(x, y) == IF x.term > y.term \/ (x.term = y.term /\ x.index >= y.index) THEN x ELSE y
Store(nodes, state) == log' = [n \in DOMAIN log |-> IF n \in nodes THEN state ELSE log[n]]

Init ==
  /\ connected = TRUE /\ primary = {"a"} /\ promoting = {} /\ migrating = FALSE /\ vm = {"a"}
  /\ resumed = {} /\ stale = {}
  /\ committed = Facts /\ pending = [s \in Servers |-> Facts]
  /\ log = [n \in Servers \cup {"w"} |-> FirstTerm] /\ leader = "both" /\ witness = 1 /\ fenced = FALSE

-----------------------------------------------------------------------------
(* The first term *)

Replicate ==
  /\ leader = "both" /\ UNCHANGED <<volume, later>>
  /\ \E s \in Servers :
       \/ /\ \A n \in Servers : pending[n] = committed
          /\ pending' = [pending EXCEPT ![s] = Facts] /\ UNCHANGED committed
       \/ /\ pending[s] # committed
          /\ committed' = pending[s] /\ pending' = [n \in Servers |-> pending[s]]

\* A migration acts only after its record is committed. Nothing else waits for the log.
Locked == migrating /\ committed.migrating /\ \A s \in Servers : pending[s] = committed

Command(s) ==
  /\ leader = "both" /\ UNCHANGED <<connected, resumed, stale, first, later>>
  /\ \/ migrating' = ~migrating /\ UNCHANGED <<primary, promoting, vm>>
     \/ /\ promoting = {} /\ s \notin primary /\ (primary = {} \/ Locked)
        /\ promoting' = {s} /\ UNCHANGED <<primary, migrating, vm>>
     \/ s \notin vm /\ primary' = primary \ {s} /\ UNCHANGED <<promoting, migrating, vm>>
     \/ vm = {s} /\ vm' = {} /\ UNCHANGED <<primary, promoting, migrating>>
     \/ /\ vm = {} /\ primary = {s} /\ promoting = {}
        /\ vm' = {s} /\ UNCHANGED <<primary, promoting, migrating>>

\* Without a connection, DRBD calls the handler first, which needs a leader.
FinishPromotion(s) ==
  /\ s \in promoting /\ (connected \/ ~Rule("PromoteWithoutHandler"))
  /\ primary' = primary \cup {s} /\ promoting' = {}
  /\ resumed' = IF connected THEN resumed ELSE resumed \cup {s}
  /\ UNCHANGED <<connected, migrating, vm, stale, first, later>>

Switch(s) ==
  /\ Locked /\ primary = Servers /\ vm = {Peer(s)} /\ resumed = {} /\ vm' = {s}
  /\ UNCHANGED <<connected, primary, promoting, migrating, resumed, stale, first, later>>

-----------------------------------------------------------------------------
(* The later terms *)

IsSecondary(s, facts) ==
  /\ Peer(s) \in facts.primary
  /\ s \notin facts.primary \/ ~Rule("IgnoreRoleOfPeer")
  /\ ~facts.migrating \/ ~Rule("IgnoreRecordedMigration")

\* A server does not know which of its entries are committed.
Views(s) == IF Rule("JudgeByLastEntry") THEN {committed, pending[s]} ELSE {pending[s]}

\* The loss deletes a server's roles and migrations from the cluster state, so it records the result.
Elect(s) ==
  LET old == Newer(log[s], log["w"])
      certain == \A facts \in Views(s) : IsSecondary(Peer(s), facts)
      doubt == /\ old.term = 1 /\ old.witness # witness /\ Rule("NoMarkAfterWitnessRestart")
               /\ \E facts \in Views(s) : IsSecondary(s, facts)
  IN /\ Third = "voter" /\ leader # s /\ old.term < 3 /\ leader' = s
     /\ log["a"].term = 1 => s = "a" \* The first term can swap the roles.
     /\ Store({s, "w"},
              [term |-> old.term + 1, index |-> 0, off |-> old.off \ {s}, witness |-> witness,
               marked |-> IF doubt THEN old.marked \cup {s} ELSE old.marked,
               secondary |-> IF (old.term = 1 /\ certain) \/ ~Rule("JudgeAfterLoss")
                             THEN {Peer(s)} ELSE old.secondary \ {s}])
     /\ UNCHANGED <<volume, first, witness, fenced>>

Mark(s) ==
  /\ leader = s /\ ~connected /\ log[s].marked = {}
  /\ Store(IF Rule("MarkOnOneDisk") THEN {s, "w"} ELSE {s},
           [log[s] EXCEPT !.marked = {Peer(s)}, !.index = @ + 1])
  /\ UNCHANGED <<volume, first, leader, witness, fenced>>

\* The handler answers a frozen Primary, or a promotion.
Handler(s) ==
  LET early == Peer(s) \in log[s].secondary /\ (s \in primary \/ ~Rule("PromoteBeforeFence"))
  IN /\ leader = s /\ ~connected /\ s \notin resumed \cup log[s].marked
     /\ Peer(s) \in log[s].marked \/ ~Rule("ResumeBeforeMark")
     /\ early \/ Peer(s) \in log[s].off
     /\ resumed' = resumed \cup {s} /\ primary' = primary \cup {s} /\ stale' = stale \cup {Peer(s)}
     /\ fenced' = (fenced \/ ~early)
     /\ UNCHANGED <<connected, promoting, migrating, vm, first, log, leader, witness>>

\* The server can boot at once. Replicas.tla has the mark that a crash causes.
Ends(s) ==
  /\ connected' = FALSE /\ primary' = primary \ {s} /\ promoting' = promoting \ {s}
  /\ vm' = vm \ {s} /\ resumed' = resumed \ {s} /\ UNCHANGED <<migrating, stale>>

Fence(s) ==
  /\ leader = s /\ Peer(s) \notin log[s].off /\ Ends(Peer(s))
  /\ Store({s, "w"}, [log[s] EXCEPT !.off = {Peer(s)}, !.index = @ + 1])
  /\ UNCHANGED <<first, leader, witness, fenced>>

\* With a fence disk, a server leads only after its fence, and a BMC needs no disk.
LastMan(s) ==
  /\ Third = "nas" /\ leader = "both" /\ leader' = s /\ Ends(Peer(s))
  /\ Store({s}, [log[s] EXCEPT !.off = {Peer(s)}])
  /\ UNCHANGED <<first, witness, fenced>>

ResetMessage(s) ==
  /\ Third = "nas" /\ ~connected /\ s \in primary /\ ~Rule("ResumeAfterResetMessage")
  /\ resumed' = resumed \cup {s} /\ stale' = stale \cup {Peer(s)}
  /\ UNCHANGED <<connected, primary, promoting, migrating, vm, first, later>>

Crash(s) ==
  /\ Ends(s) /\ leader' = IF leader = Peer(s) THEN leader ELSE "none"
  /\ UNCHANGED <<first, log, witness, fenced>>

Cut == connected' = FALSE /\ UNCHANGED <<primary, promoting, migrating, vm, resumed, stale, first, later>>

\* "withMemory" stands for every restore that the other server cannot tell from a correct log.
RestoreWitness ==
  /\ Restore # "never" /\ witness = 1 /\ stale # {} /\ (~fenced \/ Restore = "afterFence")
  /\ witness' = IF Restore = "withMemory" THEN 1 ELSE 2
  /\ Store({"w"}, FirstTerm) /\ leader' = "none"
  /\ UNCHANGED <<volume, first, fenced>>

Next ==
  \/ Replicate \/ Cut \/ RestoreWitness
  \/ \E s \in Servers : \/ Command(s) \/ FinishPromotion(s) \/ Switch(s)
                        \/ Elect(s) \/ Mark(s) \/ Handler(s) \/ Fence(s) \/ Crash(s)
                        \/ LastMan(s) \/ ResetMessage(s)
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
NothingLost == resumed \cap stale = {}                          \* S15
OneWriter == resumed # Servers                                  \* S1
\* The data never moves on without a VM that still runs and could rejoin.
VmKeepsItsVolume == \A s \in resumed : Peer(s) \notin vm        \* S16

\* Reachability: TLC must violate this.
AlwaysWaitsForFence == \A s \in resumed : Peer(s) \in log[s].off
=============================================================================
