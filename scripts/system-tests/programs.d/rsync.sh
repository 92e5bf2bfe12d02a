# rsync -aHAX of a tree with all file types, onto the mount, within it and off it; a dry run with checksums finds no difference.
# deadline: 300
nothing_to_do() { [[ -z $(rsync -aHAXn --checksum --itemize-changes --delete "$1/" "$2/") ]]; }
make_tree "$SCRATCH/tree"
# rsync may skip a time that is equal to the second, such as that of a file it has just created: use old times.
find "$SCRATCH/tree" -depth -exec touch -h -d @1600000000.123456789 {} +
rsync -aHAXS "$SCRATCH/tree/" arrived/
nothing_to_do "$SCRATCH/tree" arrived
same_tree "$SCRATCH/tree" arrived
rsync -aHAX --inplace arrived/ again/
nothing_to_do "$SCRATCH/tree" again
rsync -aHAXS again/ "$SCRATCH/back/"
same_tree "$SCRATCH/tree" "$SCRATCH/back"
# rsync's delta transfer of a small change, in place and to a new file; and a deleted name.
printf changed | dd of="$SCRATCH/tree/large" bs=1 seek=4000000 conv=notrunc status=none
rm "$SCRATCH/tree/dir 0/hard"
rsync -aHAX --no-whole-file --inplace --delete "$SCRATCH/tree/" again/
rsync -aHAX --no-whole-file --delete "$SCRATCH/tree/" arrived/
nothing_to_do "$SCRATCH/tree" again
nothing_to_do "$SCRATCH/tree" arrived
rm -rf arrived again
