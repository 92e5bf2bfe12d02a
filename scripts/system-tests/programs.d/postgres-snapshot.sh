# Snapshots of a busy PostgreSQL: each restored copy recovers, passes pg_amcheck, and has what was confirmed before its snapshot.
# deadline: 900
# heavy: yes
# system: own
. "$ROOT/scripts/lib/postgres.sh"
. "$ROOT/scripts/lib/processes.sh"
start_processes "$SCRATCH/system"
postgres_at "$SCRATCH/system/mount/pg"
stop_all() {
  [[ ! -e $PGDATA/postmaster.pid ]] || pg pg_ctl stop -w -m immediate >/dev/null || true
  stop_processes
}
trap stop_all EXIT
postgres_init
postgres_start
pg pgbench -i -q -s 2 2>/dev/null
query 'create table numbers(n integer primary key)'

acknowledged_inserts &
inserts=$!
pg pgbench -n -c 4 -T 600 >/dev/null 2>&1 &
bench=$!
await 60 test -s "$SCRATCH/acknowledged"
# The snapshots span a checkpoint.
for round in 1 2 3; do
  sleep 10
  tail -n 2 "$SCRATCH/acknowledged" | head -n 1 >"$SCRATCH/confirmed.$round"
  "$DBFS" snapshot create "round$round" --supernodes "$processes_supernode"
done
postgres_stop
wait "$bench" "$inserts" || true

for round in 1 2 3; do
  "$DBFS" snapshot restore "round$round" /pg --to "/pg$round" --at "$processes_gateway"
  postgres_at "$SCRATCH/system/mount/pg$round"
  rm -f "$PGDATA/postmaster.pid" "$pg_home"/.s.PGSQL.*
  echo "unix_socket_directories = '$pg_home'" >>"$PGDATA/postgresql.conf"
  cp "$SCRATCH/confirmed.$round" "$SCRATCH/acknowledged"
  postgres_start
  postgres_check
  postgres_stop
  note "snapshot $round has the $(cat "$SCRATCH/acknowledged") inserts that were confirmed before it"
done
[[ $(grep -c 'automatic recovery in progress' "$pg_log") == 3 ]] || fail "not every restored copy went through recovery"
