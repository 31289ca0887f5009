------------------------------ MODULE Handover ------------------------------
(* A VM migrates live on its own DRBD volume, which has two primaries only meanwhile.
   See docs/development/specifications.md.

   The log records the migration, and a job takes the same record as its lock. The leader has no
   other memory, so the model also covers a new leader at any step. The record may lag behind
   the hypervisors. A request is a standby of the node that is not wanted.
   Fencing is one atomic step here; Fencing.tla covers how it is done. *)
EXTENDS Integers, FiniteSets

CONSTANTS
  Faults,  \* number of power losses, link cuts, failed migrations and changed requests
  Broken   \* the rules that are disabled; {} is the product

Nodes == {"a", "b"}
Peer(n) == IF n = "a" THEN "b" ELSE "a"
None == "none"

VARIABLES
  power,     \* "on", "lost" (off, but not confirmed) or "fenced"
  primary,   \* the nodes on which DRBD is Primary
  allows,    \* the nodes whose kernel allows two primaries
  link,      \* the replication link: "up", "cut" or "repaired" (DRBD has not reconnected yet)
  frozen,    \* the primaries that wait for the fence-peer handler
  outdated,  \* the replicas that the replicated log marks as outdated
  current,   \* the replicas that have every acknowledged write
  vm,        \* on each node: "absent", "incoming" (paused) or "running"
  wanted,    \* the node on which the VM should run
  budget,
  op         \* the recorded operation
world == <<power, primary, allows, link, frozen, outdated, current, vm, wanted, budget>>
vars == <<world, op>>

Idle == [phase |-> "queued", target |-> None]
Job == [phase |-> "job", target |-> None]
In(phase, n) == [phase |-> phase, target |-> n]
Held == op.phase \in {"sending", "finishing"}

On(n) == power[n] = "on"
Connected == link = "up"
Settled == \A n \in Nodes : power[n] # "lost"
Migrating == \E n \in Nodes : vm[n] = "incoming"
Guest == {n \in Nodes : vm[n] = "running"}
Rule(name) == name \notin Broken

Init ==
  /\ power = [n \in Nodes |-> "on"]
  /\ primary = {"a"} /\ allows = {} /\ link = "up"
  /\ frozen = {} /\ outdated = {} /\ current = Nodes
  /\ vm = [n \in Nodes |-> IF n = "a" THEN "running" ELSE "absent"]
  /\ wanted = "b" /\ budget = Faults /\ op = Idle

\* The node that the scheduler promotes. A migration in progress is allowed to finish.
Usable(n) == On(n) /\ n \notin outdated /\ (n \in primary \/ Connected \/ ~On(Peer(n)))
Chosen ==
  IF Held /\ Rule("IgnoreMigration") THEN op.target
  ELSE IF Usable(wanted) THEN wanted
  ELSE IF Usable(Peer(wanted)) THEN Peer(wanted)
  ELSE None

-----------------------------------------------------------------------------
(* The migration *)

\* DRBD passes the option on to a connected peer.
Allow(n) ==
  /\ Settled /\ n = Chosen /\ primary = {Peer(n)} /\ Guest = {Peer(n)} /\ Connected
  /\ allows' = Nodes
  /\ UNCHANGED <<power, primary, link, frozen, outdated, current, vm, wanted, budget>>

\* This may come from a plan that was made before the link was cut.
PromoteForMigration(n) ==
  /\ On(n) /\ op = In("preparing", n) /\ primary = {Peer(n)} /\ Guest = {Peer(n)}
  /\ (Connected /\ n \in allows) \/ ~Rule("PromoteDisconnected")
  /\ primary' = Nodes
  /\ UNCHANGED <<power, allows, link, frozen, outdated, current, vm, wanted, budget>>

Send(n) ==
  /\ op = In("preparing", n) /\ op' = In("sending", n)
  /\ Settled /\ n = Chosen /\ Guest = {Peer(n)} /\ vm[n] = "absent"
  /\ n \in primary \/ ~Rule("SendBeforePromote")
  /\ vm' = [vm EXCEPT ![n] = "incoming"]
  /\ UNCHANGED <<power, primary, allows, link, frozen, outdated, current, wanted, budget>>

\* The hypervisors do this on their own, even while the cluster has no leader.
Switch(n) ==
  /\ vm[n] = "incoming" /\ vm[Peer(n)] = "running"
  /\ vm' = [m \in Nodes |-> IF m = n THEN "running" ELSE "absent"]
  /\ UNCHANGED <<power, primary, allows, link, frozen, outdated, current, wanted, budget>>

Abort(n) ==
  /\ vm[n] = "incoming"
  /\ IF vm[Peer(n)] = "running" THEN budget > 0 /\ budget' = budget - 1 ELSE UNCHANGED budget
  /\ vm' = [vm EXCEPT ![n] = "absent"]
  /\ UNCHANGED <<power, primary, allows, link, frozen, outdated, current, wanted>>

Demote(n) ==
  /\ n \in primary /\ n # Chosen /\ (~Held \/ ~Rule("IgnoreMigration"))
  /\ vm[n] # "running" \/ ~Rule("DemoteBeforeVmLeft")
  /\ primary' = primary \ {n} /\ frozen' = frozen \ {n}
  /\ UNCHANGED <<power, allows, link, outdated, current, vm, wanted, budget>>

\* Any monitor does this. DRBD refuses it while it sees two primaries.
Disallow(n) ==
  /\ n \in allows /\ ~(Connected /\ primary = Nodes)
  /\ Connected \/ Rule("DisallowOnlyAfterDemote")
  /\ allows' = IF Connected THEN {} ELSE allows \ {n}
  /\ UNCHANGED <<power, primary, link, frozen, outdated, current, vm, wanted, budget>>

-----------------------------------------------------------------------------
(* The record *)

Begin(n) ==
  /\ op = Idle /\ Settled /\ n = Chosen /\ Guest = {Peer(n)}
  /\ op' = In("preparing", n)

Advance(n) ==
  \/ op = In("preparing", n) /\ (n # Chosen \/ Guest # {Peer(n)}) /\ op' = Idle
  \/ op = In("sending", n) /\ ~Migrating
       /\ op' = IF Guest = {n} THEN In("finishing", n) ELSE Idle
  \/ op = In("finishing", n) /\ op' = Idle

Lock == (op = Idle \/ ~Rule("JobIgnoresLock")) /\ op' = Job
Unlock == op = Job /\ op' = Idle
Elect == ~Rule("LeaderForgets") /\ op' = Idle

\* A standby without a usable target would stop the VM, but the migration is live-only.
StopForStandby(n) ==
  /\ ~Rule("NotLiveOnly") /\ Guest = {n} /\ n # wanted /\ ~Usable(wanted)
  /\ vm' = [vm EXCEPT ![n] = "absent"]
  /\ UNCHANGED <<power, primary, allows, link, frozen, outdated, current, wanted, budget>>

-----------------------------------------------------------------------------
(* Failover *)

Promote(n) ==
  /\ Settled /\ ~Held /\ n = Chosen /\ primary = {}
  /\ primary' = {n}
  /\ frozen' = IF Connected THEN {} ELSE {n}
  /\ UNCHANGED <<power, allows, link, outdated, current, vm, wanted, budget>>

Start(n) ==
  /\ Settled /\ ~Held /\ n = Chosen /\ primary = {n} /\ \A m \in Nodes : vm[m] = "absent"
  /\ vm' = [vm EXCEPT ![n] = "running"]
  /\ UNCHANGED <<power, primary, allows, link, frozen, outdated, current, wanted, budget>>

Write(n) ==
  /\ vm[n] = "running" /\ n \in primary \ frozen
  /\ current' = IF Connected THEN current ELSE current \cap {n}
  /\ UNCHANGED <<power, primary, allows, link, frozen, outdated, vm, wanted, budget>>

GoesOff(n, state) ==
  /\ power' = [power EXCEPT ![n] = state]
  /\ primary' = primary \ {n} /\ allows' = allows \ {n}
  /\ link' = IF Connected THEN "repaired" ELSE link
  /\ frozen' = (IF Connected THEN primary ELSE frozen) \ {n}
  /\ vm' = [vm EXCEPT ![n] = "absent"]

\* The fence-peer handler of n, if the peer is not a running Primary.
Resume(n) ==
  /\ n \in frozen /\ n \notin outdated
  /\ power[Peer(n)] # "lost"
  /\ Peer(n) \notin primary
  /\ frozen' = frozen \ {n}
  /\ outdated' = IF Rule("NoOutdatedMark") THEN outdated \cup {Peer(n)} ELSE outdated
  /\ UNCHANGED <<power, primary, allows, link, current, vm, wanted, budget>>

\* The handler of n, if both are Primary.
FenceLoser(n) ==
  /\ frozen = Nodes /\ n \notin outdated
  /\ Guest # {Peer(n)} \/ ~Rule("AnySideWins")
  /\ outdated' = outdated \cup {Peer(n)}
  /\ GoesOff(Peer(n), "fenced")
  /\ UNCHANGED <<current, wanted, budget>>

ConfirmOff(n) ==
  /\ power[n] = "lost" /\ power' = [power EXCEPT ![n] = "fenced"]
  /\ UNCHANGED <<primary, allows, link, frozen, outdated, current, vm, wanted, budget>>

Boot(n) ==
  /\ power[n] = "fenced" /\ power' = [power EXCEPT ![n] = "on"]
  /\ UNCHANGED <<primary, allows, link, frozen, outdated, current, vm, wanted, budget>>

Repair ==
  /\ link = "cut" /\ link' = "repaired"
  /\ UNCHANGED <<power, primary, allows, frozen, outdated, current, vm, wanted, budget>>

\* The handshake needs the same option on both sides. It includes the resynchronization.
Reconnect ==
  /\ link = "repaired" /\ \A n \in Nodes : On(n)
  /\ allows = Nodes \/ (allows = {} /\ primary # Nodes)
  /\ link' = "up" /\ frozen' = {} /\ outdated' = {}
  /\ current' = IF current = {} THEN {} ELSE Nodes
  /\ UNCHANGED <<power, primary, allows, vm, wanted, budget>>

-----------------------------------------------------------------------------
(* Faults *)

Spend == budget > 0 /\ budget' = budget - 1

LosePower(n) ==
  /\ Spend /\ On(n) /\ GoesOff(n, "lost")
  /\ UNCHANGED <<outdated, current, wanted>>

Cut ==
  /\ Spend /\ Connected /\ link' = "cut" /\ frozen' = primary
  /\ UNCHANGED <<power, primary, allows, outdated, current, vm, wanted>>

ChangeRequest ==
  /\ Spend /\ wanted' = Peer(wanted)
  /\ UNCHANGED <<power, primary, allows, link, frozen, outdated, current, vm>>

Act ==
  \/ Repair \/ Reconnect
  \/ \E n \in Nodes :
       \/ Allow(n) \/ PromoteForMigration(n) \/ StopForStandby(n) \/ Switch(n) \/ Abort(n)
       \/ Demote(n) \/ Disallow(n) \/ Promote(n) \/ Start(n)
       \/ Resume(n) \/ FenceLoser(n) \/ ConfirmOff(n) \/ Boot(n)

Progress ==
  \/ Act /\ UNCHANGED op
  \/ \E n \in Nodes : Send(n)
  \/ (Unlock \/ \E n \in Nodes : Begin(n) \/ Advance(n)) /\ UNCHANGED world

Next ==
  \/ Progress
  \/ (Lock \/ Elect) /\ UNCHANGED world
  \/ (Cut \/ ChangeRequest \/ \E n \in Nodes : Write(n) \/ LosePower(n)) /\ UNCHANGED op
Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Properties *)

Writable == primary \ frozen
NoSplitBrain == Writable = Nodes => Connected
NothingLost == Guest \cap Writable \subseteq current
JobIsAlone == op = Job => ~Migrating
VmHasDisk == \A n \in Nodes : vm[n] # "absent" => n \in primary

\* Only a power loss ends the VM. In particular, the cluster never fences the node that runs it.
VmSurvives == [][Guest # {} /\ Guest' = {} => budget' < budget]_vars

\* The only state in which nothing more can happen is the goal.
EndsClean ==
  ENABLED (Progress /\ budget' = budget)
    \/ (Guest = {wanted} /\ primary = {wanted} /\ allows = {} /\ Connected /\ op = Idle)

\* Reachability: TLC must violate these.
NeverArrives == Guest # {"b"} \/ budget < Faults
NeverFrozenTogether == frozen # Nodes
=============================================================================
