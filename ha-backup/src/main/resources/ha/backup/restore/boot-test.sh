#!/bin/bash
# Boots a backup straight from its repository, and waits for the guest agent.
#
#   boot-test.sh DIRECTORY SECONDS DISKS TPM COUNT RESTIC_ARGUMENT... QEMU_ARGUMENT...
#
# TPM is the image of the TPM's state, or empty. COUNT is the number of restic arguments. The exit status is 0 if the
# agent has answered, 10 if it has not, 11 if QEMU has exited, and 12 if the repository cannot be mounted.
set -u
directory=$1 seconds=$2 disks=$3 tpm=$4 restic=("${@:6:$5}") qemu=("${@:$5+6}")

# If memory runs out, the kernel kills the test first.
echo 1000 >/proc/self/oom_score_adj

detach() {
  fusermount -uqz "$directory" 2>/dev/null
  rmdir "$directory" 2>/dev/null
}
trap detach EXIT
trap '' PIPE
detach
mkdir -p "$directory"
"${restic[@]}" "$directory" 2> >(grep -v '^unable to umount' >&2) >/dev/null &
mount=$!
until [[ -d $directory/ids ]]; do
  kill -0 "$mount" 2>/dev/null || exit 12
  sleep 0.1
done
# A detached mount ends with its last user, and restic then exits. So no crash can leave the mount behind.
cd "$directory/ids" || exit 12
detach

# The guest gets a copy of its TPM. The copy is in memory, and has no name once swtpm can open it.
if [[ -n $tpm ]]; then
  private=$(mktemp -d -p /dev/shm) || exit 12
  trap 'kill "${swtpm:-}" 2>/dev/null; rm -rf "$private"; detach' EXIT
  install -m 600 -o tss "$tpm" "$private/state" && exec {state}<>"$private/state" && rm "$private/state" || exit 12
  chown tss "$private"
  (cd / && exec env -i PATH="$PATH" swtpm socket --tpm2 --tpmstate "backend-uri=file:///proc/self/fd/$state" \
    --ctrl "type=unixio,path=$private/socket" --terminate --runas tss) &
  swtpm=$!
  exec {state}>&-
  until [[ -S $private/socket ]]; do
    kill -0 "$swtpm" 2>/dev/null || exit 11
    sleep 0.1
  done
  qemu+=(-chardev "socket,id=swtpm,path=$private/socket")
fi

# QEMU keeps the guest's writes in deleted files. The limit is per disk, and protects the host's file system.
limit=$(($(df --output=avail -k /var/tmp | tail -1) / 2 / disks))
coproc GUEST {
  ulimit -f "$limit"
  exec env -i PATH="$PATH" TMPDIR=/var/tmp "${qemu[@]}"
}
guest=$!
exec {answers}<&"${GUEST[0]}" {questions}>&"${GUEST[1]}"
cd /

status=10
next=0
SECONDS=0
while ((SECONDS < seconds)); do
  if ((SECONDS >= next)); then
    echo '{"execute":"guest-ping"}' 2>/dev/null 1>&"$questions"
    next=$((SECONDS + 5))
  fi
  read -r -t 1 -n 200 -u "$answers" line
  if (($? == 1)); then
    status=11
    break
  elif [[ $line == *'"return"'* ]]; then
    status=0
    break
  fi
done
kill -KILL "$guest" 2>/dev/null
wait "$guest" "$mount" 2>/dev/null
exit "$status"
