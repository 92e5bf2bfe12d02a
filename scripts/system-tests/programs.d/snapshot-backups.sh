# npm's tar keeps the hard links of a snapshot apart, and tar -g and restic read only the changed file of a mounted snapshot.
# deadline: 600
# system: own
# shellcheck source=scripts/lib/processes.sh
. "$ROOT/scripts/lib/processes.sh"
start_processes "$SCRATCH/system"
live=$SCRATCH/system/mount
past=$SCRATCH/past
mkdir "$past" "$live/links" "$live/data" "$SCRATCH/unpacked"
trap '! grep -q " $past " /proc/self/mounts || "$DBFS" umount --force "$past"; stop_processes' EXIT
export RESTIC_REPOSITORY=$SCRATCH/restic RESTIC_PASSWORD=test RESTIC_CACHE_DIR=$SCRATCH/cache
restic init

snapshot() { "$DBFS" snapshot "$@" --supernodes "$processes_supernode"; }

mount_snapshot() { "$DBFS" mount "$processes_supernode" "$past" --daemon -o "snapshot=$1"; }

# back_up TIME COUNT: backs up the mounted snapshot as the manual does. Both programs must read COUNT of the 30 files.
back_up() {
  local taken=$1
  tar --no-check-device -g "$SCRATCH/snar" -C "$past" -cf "$SCRATCH/data.tar" data
  sed -zi "1s/[0-9]*\$/${taken%.*}/; 2s/.*/${taken#*.}/" "$SCRATCH/snar"
  [[ $(tar -tf "$SCRATCH/data.tar" | grep -cv '/$') -eq $2 ]] || fail "tar read: $(tar -tf "$SCRATCH/data.tar")"
  restic backup --json "$past/data" >"$SCRATCH/restic.json"
  grep "\"files_unmodified\":$((30 - $2))," "$SCRATCH/restic.json" || fail "restic: $(tail -n 1 "$SCRATCH/restic.json")"
}

for i in {1..30}; do
  echo "$i" | tee "$live/data/$i" >"$live/links/$i"
  ln "$live/links/$i" "$live/links/$i.link"
done
chmod 4755 "$live/data/1"
sync "$live" "$live"/data/*
taken=$(date +%s.%N)
snapshot create first
# This precedes the first backup, but only the second one can contain it.
echo 8 >"$live/data/7"

node -e 'const [npm, cwd, file] = process.argv.slice(1);
  require("module").createRequire(npm)("tar").c({ cwd, file, sync: true }, ["."]);' \
  "$(readlink -f "$(command -v npm)")" "$live/links/.snapshots/first" "$SCRATCH/links.tar"
tar -C "$SCRATCH/unpacked" -xf "$SCRATCH/links.tar"
diff -r "$live/links" "$SCRATCH/unpacked"

! mount_snapshot missing 2>"$SCRATCH/error" || fail "a missing snapshot was mounted"
grep 'there is no snapshot missing' "$SCRATCH/error"
mount_snapshot @2200-01-01
findmnt --noheadings --output VFS-OPTIONS "$past" | grep '^ro,nosuid'
diff <(cd "$live" && stat -c '%n %i %a' . data data/*) <(cd "$past" && stat -c '%n %i %a' . data data/*)
! "$DBFS" rm "$past/data/1" --at "$processes_gateway" 2>"$SCRATCH/error" || fail "a path in the snapshot named a live file"
grep 'is in a mounted snapshot' "$SCRATCH/error"
back_up "$taken" 30

taken=$(date +%s.%N)
snapshot create second
"$DBFS" mount --reload "$past"
[[ $(<"$past/data/7") == 7 ]] || fail "a reload has changed the mounted snapshot"
"$DBFS" umount "$past"
mount_snapshot second
back_up "$taken" 1

is_stale() { ! ls "$past" 2>/dev/null; }

snapshot delete second
await 60 is_stale
"$DBFS" umount "$past"
