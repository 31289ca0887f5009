------------------------------ MODULE Survivor ------------------------------
(***************************************************************************)
(* Two servers and a witness. A server that has fenced its peer is         *)
(* recorded as the survivor, and then needs no other vote.                 *)
(*                                                                         *)
(* Elections and commits are atomic (see Terms.tla), and a server that     *)
(* loses its quorum stops its VM at once (see Leases.tla). Any network     *)
(* split is possible, because no action needs a node that it does not name.*)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Faults,      \* a subset of {"restore", "memoryRestore", "force", "forceAlone", "shutdown"}
          MaxTerms,    \* the number of elections
          MaxRestarts, \* the number of restarts of the witness
          Broken       \* the rules to disable

Servers == {"a", "b"}
Peer(s) == IF s = "a" THEN "b" ELSE "a"
Rule(name) == name \notin Broken

VARIABLES log,     \* the state that each node's log describes
          backup,  \* an old copy of the witness's log
          members, \* the members of the term that has a majority
          terms,   \* the number of elections so far
          witness, \* the incarnation of the witness
          paired,  \* the servers whose incarnation may become the survivor
          alone,   \* the servers whose incarnation is the survivor
          vm       \* the servers that run the VM
vars == <<log, backup, members, terms, witness, paired, alone, vm>>

\* "watched" has the servers that may be fenced by waiting for their watchdog.
Together(term, w) ==
  [term |-> term, index |-> 0, off |-> {}, watched |-> Servers, survivor |-> {}, witness |-> w]
Empty == Together(0, 0)
Newer(x, y) == IF x.term > y.term \/ (x.term = y.term /\ x.index >= y.index) THEN x ELSE y
Write(nodes, state) == log' = [n \in DOMAIN log |-> IF n \in nodes THEN state ELSE log[n]]
Leap == 100

Init == /\ log = [n \in Servers \cup {"w"} |-> Together(1, 1)]
        /\ backup = Empty \* Restoring this copy is a reinstallation.
        /\ members = Servers \cup {"w"}
        /\ terms = 0 /\ witness = 1 /\ paired = Servers /\ alone = {} /\ vm = {}

Rejoin ==
  /\ terms < MaxTerms /\ terms' = terms + 1
  /\ members' = Servers \cup {"w"}
  /\ Write(members', Together(Newer(Newer(log["a"], log["b"]), log["w"]).term + 1, witness))
  /\ paired' = Servers
  /\ alone' = IF Rule("KeepAfterRejoin") THEN {} ELSE alone
  /\ vm' = {}
  /\ UNCHANGED <<backup, witness>>

\* A term of one server and the witness. "dead" has the peer if a person has powered it off.
Elect(s, dead) ==
  LET old == Newer(log[s], log["w"])
      trusted == old.witness = witness
      stays == s \in old.survivor /\ (s \in alone \/ trusted \/ ~Rule("RenewWithAnyWitness"))
      own == IF stays THEN {s} ELSE {}
  IN /\ terms < MaxTerms /\ terms' = terms + 1
     /\ IF dead = {} THEN Peer(s) \notin old.survivor \/ ~Rule("OutvoteSurvivor")
                     ELSE Peer(s) \in old.survivor /\ "force" \in Faults
     /\ terms = 0 => s = "a" \* The servers are symmetric.
     /\ members' = {s, "w"}
     /\ Write(members',
              [term |-> old.term + (IF dead = {} THEN 1 ELSE Leap), index |-> 0,
               off |-> (old.off \ {s}) \cup dead,
               watched |-> IF trusted \/ ~Rule("TrustRestartedWitness")
                             THEN old.watched \cup {s} ELSE {s},
               survivor |-> own, witness |-> witness])
     /\ paired' = (IF trusted /\ s \notin old.off THEN paired ELSE paired \ {s}) \ dead
     /\ alone' = (alone \ ({s} \cup dead)) \cup own
     /\ vm' = vm \cap ({s} \cup alone')
     /\ UNCHANGED <<backup, witness>>

ElectAlone(s) ==
  /\ \/ s \in alone /\ UNCHANGED <<paired, alone, vm, members>>
     \/ /\ s \in log[s].survivor \ alone /\ ~Rule("AloneAfterBoot")
        /\ alone' = alone \cup {s} /\ UNCHANGED <<paired, vm, members>>
     \/ /\ s \notin alone /\ "forceAlone" \in Faults
        /\ alone' = {s} /\ paired' = {} /\ vm' = {} /\ members' = {}
  /\ s \notin members
  /\ terms < MaxTerms /\ terms' = terms + 1
  /\ Write({s}, [log[s] EXCEPT !.term = @ + 1, !.index = 0, !.survivor = {s}, !.off = {Peer(s)}])
  /\ UNCHANGED <<backup, witness>>

\* A power-off by the BMC or by a person, or a wait for the watchdog. A survivor feeds its
\* watchdog, and so does an idle server, so the wait ends no incarnation.
Fence(s) ==
  /\ members = {s, "w"} /\ Peer(s) \notin log[s].off
  /\ \/ paired' = paired \cap {s} /\ alone' = alone \cap {s} /\ vm' = vm \cap {s}
     \/ Peer(s) \in log[s].watched /\ UNCHANGED <<paired, alone, vm>>
  /\ Write(members, [log[s] EXCEPT !.off = {Peer(s)}, !.index = @ + 1])
  /\ UNCHANGED <<backup, members, terms, witness>>

Record(s) ==
  /\ members = {s, "w"} /\ Peer(s) \in log[s].off /\ s \notin alone
  /\ s \in paired \/ ~Rule("AnyServerSurvives")
  /\ Write(IF Rule("RecordWithoutWitness") THEN members ELSE {s},
           [log[s] EXCEPT !.survivor = {s}, !.index = @ + 1])
  /\ alone' = alone \cup {s}
  /\ UNCHANGED <<backup, members, terms, witness, paired, vm>>

\* The peer of s shuts down cleanly. The witness may have been excluded, and then misses the entry.
PeerLeaves(s) ==
  /\ "shutdown" \in Faults /\ Servers \subseteq members
  /\ \E others \in SUBSET {"w"} :
       /\ Write((IF Rule("LeaveBeforeRecord") THEN Servers ELSE {s}) \cup others,
                [log[s] EXCEPT !.off = {Peer(s)}, !.survivor = {s}, !.index = @ + 1])
       /\ members' = IF others = {} THEN {} ELSE {s, "w"}
  /\ alone' = alone \cup {s} /\ paired' = paired \cap {s} /\ vm' = vm \cap {s}
  /\ UNCHANGED <<backup, terms, witness>>

Start(s) ==
  /\ \/ Servers \subseteq members /\ vm = {}
     \/ s \in members \cup alone /\ Peer(s) \in log[s].off
  /\ vm' = vm \cup {s}
  /\ UNCHANGED <<log, backup, members, terms, witness, paired, alone>>

Reboot(s) ==
  /\ paired' = paired \ {s} /\ alone' = alone \ {s}
  /\ members' = IF s \in members THEN {} ELSE members
  /\ vm' = vm \cap (members' \cup alone')
  /\ UNCHANGED <<log, backup, terms, witness>>

Backup ==
  /\ Faults \cap {"restore", "memoryRestore"} # {} /\ backup = Empty /\ witness <= MaxRestarts
  /\ backup' = log["w"]
  /\ UNCHANGED <<log, members, terms, witness, paired, alone, vm>>

LoseWitness ==
  /\ members' = {} /\ vm' = vm \cap alone
  /\ \/ UNCHANGED <<log, witness, backup>>
     \/ "memoryRestore" \in Faults /\ Write({"w"}, backup) /\ UNCHANGED <<witness, backup>>
     \/ /\ witness <= MaxRestarts /\ witness' = witness + 1 /\ backup' = Empty
        /\ UNCHANGED log \/ ("restore" \in Faults /\ Write({"w"}, backup))
  /\ UNCHANGED <<terms, paired, alone>>

Next == \/ Rejoin \/ Backup \/ LoseWitness
        \/ \E s \in Servers : \/ Elect(s, {}) \/ Elect(s, {Peer(s)}) \/ ElectAlone(s)
                              \/ Fence(s) \/ Record(s) \/ PeerLeaves(s) \/ Start(s) \/ Reboot(s)
Spec == Init /\ [][Next]_vars

NeverTwice == vm # Servers
\* While a survivor can commit entries, its peer cannot.
OneQuorum == \A s \in alone : Peer(s) \notin members \cup alone
NeverRunsAlone == vm \subseteq members
=============================================================================
