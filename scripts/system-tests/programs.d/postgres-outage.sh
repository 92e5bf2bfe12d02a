# PostgreSQL under pgbench on a hard mount: all servers are killed for 90 s, and no transaction or call fails.
# deadline: 900
# heavy: yes
# system: own
. "$ROOT/scripts/lib/postgres.sh"
. "$ROOT/scripts/lib/processes.sh"
start_processes "$SCRATCH/system"
export DBFS_RUN=$SCRATCH/run
hard=$SCRATCH/hard
mkdir "$hard"
"$DBFS" mount "$processes_supernode" "$hard" --daemon -o hard
postgres_at "$hard/pg"
stop_all() {
  [[ ! -s $SCRATCH/postmaster ]] || postgres_kill
  "$DBFS" umount "$hard" --force || umount -l "$hard"
  stop_processes
}
trap stop_all EXIT
postgres_init
postgres_start
postgres_remember
pg pgbench -i -q -s 2 2>/dev/null
query 'create table numbers(n integer primary key)'

transactions() { query 'select count(*) from pgbench_history'; }
has_transactions() { (($(transactions) >= $1)); }

acknowledged_inserts &
inserts=$!
pg pgbench -n -c 4 -T 800 >"$SCRATCH/pgbench" 2>&1 &
bench=$!
await 120 has_transactions 500
# A separate process holds a lock, because every child of this shell would wait when it closes an inherited descriptor.
mkfifo "$SCRATCH/continue"
(flock 1 && echo before && : >"$SCRATCH/is-locked" && read -r <"$SCRATCH/continue" && echo after) >"$hard/locked" &
holder=$!
await 60 test -e "$SCRATCH/is-locked"

servers=(supernode node1 node2 node3)
for name in "${servers[@]}"; do kill_process "$name"; done
# This call waits for the whole outage, and a fatal signal still ends it.
status=0
timeout 90 mkdir "$hard/waiting" || status=$?
[[ $status == 124 ]] || fail "a call on the hard mount returned during the outage, with status $status"
for name in "${servers[@]}"; do start_process "$name"; done

await 120 has_transactions $(($(transactions) + 500))
if grep -E 'ERROR|FATAL|PANIC|abort' "$pg_log" "$SCRATCH/pgbench" >&2; then fail "PostgreSQL noticed the outage"; fi
kill -0 "$bench" "$inserts"
if flock -n "$SCRATCH/system/mount/locked" true; then fail "the lock did not survive the outage"; fi
postgres_stop
rm "$SCRATCH/postmaster"
wait "$bench" "$inserts" || true
echo >"$SCRATCH/continue"
wait "$holder"
[[ $(cat "$SCRATCH/system/mount/locked") == $'before\nafter' ]] || fail "data that was written under the lock is lost"

# The other mount has cached nothing of the database.
postgres_at "$SCRATCH/system/mount/pg"
echo "unix_socket_directories = '$pg_home'" >>"$PGDATA/postgresql.conf"
postgres_start
postgres_remember
postgres_check
note "$(transactions) transactions, and none failed"
postgres_stop
rm "$SCRATCH/postmaster"
