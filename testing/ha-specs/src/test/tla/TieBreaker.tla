----------------------------- MODULE TieBreaker -----------------------------
(***************************************************************************)
(* Two servers suspend and resume their witness or fence disk. They can    *)
(* lose each other at any step of such a change. The model ends before     *)
(* they rejoin; see Terms.tla for that, and Survivor.tla for a last man    *)
(* beside a witness.                                                       *)
(***************************************************************************)
CONSTANTS Device, \* "witness" or "disk"
          Bmc,    \* whether the servers can power each other off
          Broken  \* the rules to disable

Servers == {"a", "b"}
Peer(s) == IF s = "a" THEN "b" ELSE "a"
Rule(name) == name \notin Broken

VARIABLES joined,  \* whether the servers share a term
          wanted,  \* the latest change: "used" or "suspended"
          known,   \* the same in each server's log, or "pending" until it learns of the commit
          current, \* the servers that have not restarted since their common term
          backed,  \* the server that has the tie-breaker on its side
          sole,    \* the servers that have fenced their peer
          lastMan, \* those of them that need no tie-breaker
          vm,      \* the servers that run the VM
          reset    \* whether a watchdog has stopped the VM
vars == <<joined, wanted, known, current, backed, sole, lastMan, vm, reset>>

Init == /\ joined = TRUE /\ wanted = "used" /\ known = [s \in Servers |-> "used"]
        /\ current = Servers /\ backed = {} /\ sole = {} /\ lastMan = {}
        /\ vm = {"a"} /\ reset = FALSE

CanSuspend == Bmc \/ Rule("SuspendWithoutBmc")

Change ==
  /\ joined
  /\ \/ /\ \A s \in Servers : known[s] = wanted
        /\ wanted' \in {"used", "suspended"} /\ UNCHANGED known
        /\ wanted' = "suspended" => CanSuspend
     \/ \E s \in Servers :
          /\ known[s] # wanted /\ UNCHANGED wanted
          /\ known' = [known EXCEPT ![s] =
               IF @ = "pending" /\ known[Peer(s)] \in {"pending", wanted} THEN wanted ELSE "pending"]
  /\ UNCHANGED <<joined, current, backed, sole, lastMan, vm, reset>>

Feeds(s) == \/ joined \/ s \in backed \cup lastMan
            \/ known[s] = "suspended" /\ Rule("ResetWhileSuspended")
            \/ known[s] = "pending" /\ ~Rule("FeedWhilePending")
Relies(s) == \/ known[s] = "used"
             \/ known[s] = "pending" /\ ~Rule("RelyWhilePending")
             \/ known[s] = "suspended" /\ ~Rule("RelyWhileSuspended")

Ends(s) == current' = current \ {s} /\ vm' = vm \ {s} /\ backed' = backed \ {s}

Disconnect == /\ joined' = FALSE /\ backed' = {}
              /\ UNCHANGED <<wanted, known, current, sole, lastMan, vm, reset>>

Reboot(s) == ~joined /\ Ends(s) /\ UNCHANGED <<joined, wanted, known, sole, lastMan, reset>>

Reset(s) == /\ s \in vm /\ ~Feeds(s) /\ Ends(s) /\ reset' = TRUE
            /\ UNCHANGED <<joined, wanted, known, sole, lastMan>>

\* A fence disk does not know whether the peer has taken over through the BMC.
Reach(s) ==
  /\ ~joined /\ backed = {} /\ Relies(s)
  /\ Device = "witness" \/ s \in current \/ ~Rule("DiskAfterReset")
  /\ backed' = {s} /\ sole' = sole \cap ({s} \cup lastMan)
  /\ UNCHANGED <<joined, wanted, known, current, lastMan, vm, reset>>

\* The wait ends after every reset that is due.
AwaitReset(s) ==
  /\ s \in backed \ sole /\ ~ENABLED Reset(Peer(s)) /\ Rule("SpareCutOffPeer")
  /\ sole' = sole \cup {s}
  /\ UNCHANGED <<joined, wanted, known, current, backed, lastMan, vm, reset>>

PowerOff(s) ==
  /\ Bmc /\ ~joined /\ s \in current \ lastMan
  /\ \/ known[s] = "suspended" /\ Rule("KeepWitnessVote")
     \/ Device = "disk" \/ ~Rule("PowerOffWithoutVote")
  /\ Ends(Peer(s)) /\ sole' = {s} /\ lastMan' = lastMan \cup {s}
  /\ UNCHANGED <<joined, wanted, known, reset>>

Start(s) == /\ s \in (sole \cap backed) \cup lastMan /\ s \notin vm /\ vm' = vm \cup {s}
            /\ UNCHANGED <<joined, wanted, known, current, backed, sole, lastMan, reset>>

Recover == \E s \in Servers : Reach(s) \/ AwaitReset(s) \/ PowerOff(s) \/ Start(s)
Next == Change \/ Disconnect \/ Recover \/ \E s \in Servers : Reboot(s) \/ Reset(s)
Spec == Init /\ [][Next]_vars

NeverTwice == vm # Servers
Suspended == \A s \in Servers : known[s] = "suspended"

\* The servers have finished their reaction to a tie-breaker that has failed.
Reacted == Suspended \/ ~CanSuspend

\* Liveness. Each step of Recover disables itself, so the VM runs unless the recovery gets stuck.
KeepsRunning == Reacted => ~reset
Recovers == (vm = {} /\ ~ENABLED Recover) =>
              /\ Suspended /\ Bmc => current = {}
              /\ Device = "disk" => \A s \in current : known[s] # "used"
              /\ Device = "witness" => \A s \in Servers : known[s] # "used"
=============================================================================
