#!/bin/bash
# Runs a program in a root directory that has only /usr, an image and a target. It needs its own mount namespace.
#
#   sandbox.sh IMAGE TARGET PROGRAM ARGUMENT...
#
# TARGET may be empty. Nothing else is writable.
set -euo pipefail
image=$1 target=$2
shift 2

# This mount hides no image.
root=/sys
mount -n -t tmpfs -o size=1M,mode=755 sandbox "$root"
mkdir -p "$root"/{usr,dev} "$root${image%/*}" "$root${target%/*}"
ln -s usr/{bin,sbin,lib,lib64} "$root"
: >"$root/dev/null" # QEMU tries its file locks there.
: >"$root$image"
mount -n --bind -o ro /usr "$root/usr"
mount -n --bind -o ro "$image" "$root$image"
if [[ -n $target ]]; then
  : >"$root$target"
  mount -n --bind "$target" "$root$target"
fi

# The capability opens the two files without a change of their owners.
only=-all,+dac_override
limited=(setpriv --no-new-privs --pdeathsig keep --clear-groups "--bounding-set=$only" "--inh-caps=$only" "--ambient-caps=$only")
nobody=(--reuid=65534 --regid=65534)
# NFS and FUSE ignore the capability, and may admit only the user ID 0.
"${limited[@]}" "${nobody[@]}" head -c1 -- "$image" &>/dev/null || nobody=()
exec chroot "$root" "${limited[@]}" "${nobody[@]}" "$@"
