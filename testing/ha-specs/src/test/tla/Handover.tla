------------------------------ MODULE Handover ------------------------------
(* A VM migrates live on its own DRBD volume, which has two primaries only meanwhile.
   See docs/development/specifications.md.

   The log records the migration, and a job takes the same record as its lock. The leader has no
   other memory, so the model also covers a new leader at any step. The record may lag behind
   the hypervisors. A request is a standby of the node that is not wanted.
   The switchover is libvirt's, in which the target's copy stays paused until the source's has exited.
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
  vm,        \* on each node: "absent" or "running"; during a switchover, "paused" and then "exiting" on
             \* the source; "incoming" or "complete" for the paused copy on the target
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
Migrating == \E n \in Nodes : vm[n] \in {"paused", "exiting", "complete"} \/ (vm[n] = "incoming" /\ Held)
Guest == {n \in Nodes : vm[n] = "running"}
\* The nodes that have the guest's current memory, and may still run it.
Alive == {n \in Nodes : vm[n] \in {"running", "paused", "complete"}}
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
  ELSE IF frozen = Nodes /\ Guest # {} THEN CHOOSE n \in Guest : TRUE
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

Sets(target, there, here) ==
  /\ vm' = [m \in Nodes |-> IF m = target THEN there ELSE here]
  /\ UNCHANGED <<power, primary, allows, link, frozen, outdated, current, wanted>>

\* The hypervisors do this on their own, even without a leader. The memory may use another network.
\* Once the target has confirmed its copy, nothing can keep the source from exiting.
Switch(n) ==
  /\ UNCHANGED budget
  /\ \/ vm[n] = "incoming" /\ vm[Peer(n)] = "running" /\ op = In("sending", n) /\ Sets(n, "complete", "paused")
     \/ vm[n] = "complete" /\ vm[Peer(n)] = "paused" /\ Sets(n, "complete", "exiting")
     \/ vm[Peer(n)] = "exiting" /\ Sets(n, vm[n], "absent")
     \/ /\ vm[n] = "complete" /\ vm[Peer(n)] = "absent" /\ Sets(n, "running", "absent")
     \/ /\ vm[n] = "complete" /\ ~Rule("ResumeBeforeExit") /\ Sets(n, "running", vm[Peer(n)])

\* The source keeps the VM, and reports that. A cut link is a reason; any other one is a fault.
Abort(n) ==
  /\ op = In("sending", n) /\ op' = Idle
  /\ vm[Peer(n)] = "paused" \/ (vm[Peer(n)] = "running" /\ vm[n] = "incoming")
  /\ IF Connected /\ vm[n] # "absent" THEN budget > 0 /\ budget' = budget - 1 ELSE UNCHANGED budget
  /\ Sets(n, IF vm[n] = "complete" THEN "incoming" ELSE vm[n], "running")

\* The leader cannot tell whether a paused copy is complete, so it waits for the source's result.
RemoveCopy(n) ==
  /\ vm[n] \in {"incoming", "complete"}
  /\ \/ ~Held
     \/ vm[n] = "incoming" /\ vm[Peer(n)] = "absent"
     \/ ~Rule("IgnoreMigration") /\ n # Chosen
     \/ ~Rule("RemoveBeforeAbort") /\ ~Connected
  /\ Sets(n, "absent", vm[Peer(n)]) /\ UNCHANGED budget

Demote(n) ==
  /\ n \in primary /\ n # Chosen /\ (~Held \/ ~Rule("IgnoreMigration"))
  /\ vm[n] = "absent" \/ ~Rule("DemoteBeforeVmLeft")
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

\* The handler of n, if both are still Primary at its deadline, which can be at any step.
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
       \/ Allow(n) \/ PromoteForMigration(n) \/ StopForStandby(n) \/ Switch(n) \/ RemoveCopy(n)
       \/ Demote(n) \/ Disallow(n) \/ Promote(n) \/ Start(n)
       \/ Resume(n) \/ FenceLoser(n) \/ ConfirmOff(n) \/ Boot(n)

Progress ==
  \/ Act /\ UNCHANGED op
  \/ \E n \in Nodes : Send(n) \/ Abort(n)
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

RunsOnce == Cardinality(Guest) <= 1 /\ (Guest # {} => Cardinality(Alive) = 1)

\* Only a power loss ends the VM, or a fence during the switchover. The node that runs it is never fenced.
VmSurvives == [][Alive # {} /\ Alive' = {} => budget' < budget \/ (power' # power /\ Guest = {})]_vars

\* Two frozen Primaries need neither a fence nor the link.
NeedsNoFence ==
  frozen = Nodes =>
    ENABLED (\E n \in Nodes :
               \/ Abort(n) \/ Send(n) \/ ((Advance(n) \/ Unlock) /\ UNCHANGED world)
               \/ (Switch(n) \/ RemoveCopy(n) \/ Demote(n)) /\ UNCHANGED op)

\* The only state in which nothing more can happen is the goal.
EndsClean ==
  ENABLED (Progress /\ budget' = budget)
    \/ (Guest = {wanted} /\ primary = {wanted} /\ allows = {} /\ Connected /\ op = Idle)

\* Reachability: TLC must violate these.
NeverArrives == Guest # {"b"} \/ budget < Faults
NeverFrozenTogether == frozen # Nodes
=============================================================================
