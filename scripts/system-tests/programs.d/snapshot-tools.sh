# cp -a, diff -r, rsync and tar read a deleted tree with all file types from .snapshots, and a restore brings it back unchanged.
# deadline: 300
# system: own
. "$ROOT/scripts/lib/processes.sh"
start_processes "$SCRATCH/system"
make_tree "$SCRATCH/tree"
# rsync may skip a time that is equal to the second, such as that of a file it has just created: use old times.
find "$SCRATCH/tree" -depth -exec touch -h -d @1600000000.123456789 {} +
live=$SCRATCH/system/mount/tree
past=$SCRATCH/system/mount/.snapshots/before/tree
cp -a "$SCRATCH/tree" "$live"
"$DBFS" snapshot create before --supernodes "$processes_supernode"
rm -r "$live"

"$DBFS" snapshot restore before /tree --at "$processes_gateway"
same_tree "$SCRATCH/tree" "$live"

# A mount shows the programs in a snapshot without their set-ID bits.
chmod u-s "$SCRATCH/tree/large"
same_tree "$SCRATCH/tree" "$past"
diff -r --no-dereference --exclude=fifo "$SCRATCH/tree" "$past"
cp -a "$past" "$live.copy"
same_tree "$SCRATCH/tree" "$live.copy"
rsync -aHAXS "$past/" "$SCRATCH/rsynced/"
same_tree "$SCRATCH/tree" "$SCRATCH/rsynced"
mkdir "$SCRATCH/unpacked"
tar_options=(--format=posix --acls --xattrs --xattrs-include='*' --numeric-owner)
tar "${tar_options[@]}" -C "$past" -cS . | tar "${tar_options[@]}" -C "$SCRATCH/unpacked" -xp
same_tree "$SCRATCH/tree" "$SCRATCH/unpacked"
