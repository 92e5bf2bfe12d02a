# The parts of the stored data that releases write from 0.3.0 on. Sourced by scripts/packaging/release-data, whose functions it uses.
# shellcheck shell=bash disable=SC2154 # release-data sets dbfs, pids, place, root and supernode.

s3_address=127.0.0.1:19850

# admin ARGUMENT...: runs an administrative command.
admin() { "$dbfs" "$@" --supernodes "$supernode"; }

# json_field NAME: prints a field of the JSON object on standard input.
json_field() { python3 -c 'import json, sys; print(json.load(sys.stdin)[sys.argv[1]])' "$1"; }

# s3 METHOD TARGET [CURL_ARGUMENT...]: sends a request as the user alice. The query must be sorted, because curl signs it as it is.
s3() {
  local key=$place/fixture/s3-key.json
  curl --silent --show-error --fail-with-body --noproxy '*' --request "$1" --aws-sigv4 aws:amz:any:s3 \
    --user "$(json_field id <"$key"):$(json_field secret <"$key")" \
    --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:3}" "http://$s3_address/$2"
}

# s3_document METHOD TARGET XML: sends a document with the checksum that some operations require.
s3_document() {
  s3 "$1" "$2" --data-binary "$3" --header "Content-MD5: $(printf %s "$3" | openssl md5 -binary | base64)"
}

add_s3_objects() {
  local upload etag
  install -d -o 1000 -g 1001 -m 700 "$place/mount/bucket"
  sync "$place/mount"
  admin user s3-key alice --json >"$place/fixture/s3-key.json"
  await 'the S3 endpoint' s3 GET bucket
  s3 PUT bucket/reports/plain.csv --data-binary 'a,b,c' --header 'Content-Type: text/csv' \
    --header 'x-amz-meta-origin: release' --header 'x-amz-tagging: state=final'
  upload=$(s3 POST 'bucket/multipart?uploads=' | grep -oP '<UploadId>\K[^<]+')
  etag=$(printf 'the only part' | md5sum | cut -d ' ' -f 1)
  s3 PUT "bucket/multipart?partNumber=1&uploadId=$upload" --data-binary 'the only part'
  s3_document POST "bucket/multipart?uploadId=$upload" \
    "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>\"$etag\"</ETag></Part></CompleteMultipartUpload>" >/dev/null
  # The rule matches no object, so that the data does not depend on the date.
  s3_document PUT 'bucket?lifecycle=' '<LifecycleConfiguration><Rule><ID>scratch</ID><Filter><Prefix>scratch/</Prefix></Filter>
    <Status>Enabled</Status><Expiration><Days>7</Days></Expiration></Rule></LifecycleConfiguration>'
}

# is_packed PATH: whether a small file has moved from the metadata into a chunk.
is_packed() { admin why "$1" --json | json_field inline_bytes | grep -x 0; }

# take_snapshot NAME: also describes the directory "history". Inode numbers are left out, because each mount chooses those of a snapshot.
take_snapshot() {
  admin snapshot create "$1"
  "$root/scripts/lib/describe-tree" "$place/mount/history/.snapshots/$1" | sed -E 's/^(\.[^ ]*) [0-9]+ ([a-z] )/\1 \2/' \
    >"$place/fixture/snapshot-$1"
}

# Adds quotas, a replica policy, S3 objects, packs, and a snapshot whose files are changed afterwards.
add_features() (
  cd "$place/mount" || exit
  mkdir limited single packed history
  sync .
  admin quota set /limited --bytes 1M --inodes 3
  admin quota set --user 1000 --bytes 1G
  admin quota set --group 1001 --inodes 500
  admin policy set /single --replicas 1 --yes
  add_s3_objects
  seq 20000 >limited/file
  seq 20000 >single/file
  for i in $(seq 8); do seq "$i" 2000 >"packed/f$i"; done
  seq 20000 >history/overwritten
  seq 20000 >history/deleted
  seq 1000 >history/packed
  echo 'before the rename' >history/renamed
  setfattr -n user.state -v old history/renamed
  sync limited/* single/* packed/* history/* limited single packed history
  admin gc
  for file in packed/* history/packed; do await 'a pack' is_packed "/$file"; done

  take_snapshot stored
  printf changed | dd of=history/overwritten bs=1 seek=50000 conv=notrunc status=none
  rm history/deleted history/packed
  mv history/renamed history/moved
  setfattr -n user.state -v new history/moved
  sync history/* history
  admin quota list --json >"$place/fixture/quota-list.json"
)

# Adds a snapshot that is only in the Raft logs when the system is killed.
add_logged_snapshot() {
  take_snapshot logged
  echo 'after the second snapshot' >>"$place/mount/history/moved"
}

# start_small_system [MOUNT_ARGUMENT...]: replaces the killed system by one that has one storage node.
start_small_system() {
  "$dbfs" init --no-start --name one --address 127.0.0.1 --port "${supernode#*:}" --config "$place/config" --data "$place/data" \
    --replicas 1 >/dev/null
  prepare_configuration
  # The successor in a test has this long to start.
  echo 'session_lease: 10m' >>"$place/config/supernode.yaml"
  start supernode supernode -c "$place/config/supernode.yaml"
  start disk1 node -c "$place/config/disk1.yaml"
  start mount mount "$supernode" "$place/mount" --wait -o "noatime,security=$DBFS_SECURITY" "$@"
  await 'the mount' is_mounted
  await 'the storage node' has_healthy_nodes 1
}

remove_system() {
  exec 7>&- 8>&- 9>&-
  umount --lazy --internal-only --no-canonicalize "$place/mount"
  # A mount with --wait has locked its mount point.
  chattr -i "$place/mount"
  rm -rf "$place"/{config,data,backup,run}
  pids=()
}

# copy_kept_memory PID FILE: copies the used part of the shared memory of a process. Its length is the third number of the header.
copy_kept_memory() {
  local memory
  memory=$(find "/proc/$1/fd" -lname '/memfd:dbfs-state *' -print -quit)
  head -c "$(od -A n -t u8 -j 16 -N 8 "$memory" | tr -d ' ')" "$memory" >"$2"
  fallocate --dig-holes "$2"
}

# Stores the memory of a keeper whose daemon has unflushed data and names, and the servers that lack them.
write_keeper_system() {
  local keeper daemon
  remove_system
  start_small_system -o commit_delay=1m
  keeper=${pids[2]}
  daemon=$(pgrep -P "$keeper")
  cd "$place/mount" || exit
  mkdir leased
  seq 20000 >overwritten
  echo flushed >appended
  sync overwritten appended leased .
  # One process makes all changes, because every close of a copied descriptor would flush.
  python3 "$root/scripts/lib/unflushed_changes.py" "$daemon" "$keeper" "${pids[0]}" "${pids[1]}" >"$place/unflushed.log" 2>&1 &
  cd /
  await 'unflushed changes' grep -x stopped "$place/unflushed.log"
  copy_kept_memory "$keeper" "$place/memory"
  pids+=("$daemon")
  crash
  archive_as keeper config data memory
}

is_encrypted() { admin status | grep 'Encrypted at rest: 2 of 2 servers'; }

# Stores a system whose data directories are encrypted. A copy of the files would be plaintext, so this stores the image of their disk.
write_encrypted_system() {
  remove_system
  truncate -s 2G "$place/disk.image"
  mkfs.ext4 -q -b 4096 -N 2048 -O encrypt,^has_journal,^resize_inode "$place/disk.image"
  mkdir "$place/data"
  mount -o loop "$place/disk.image" "$place/data"
  start_small_system --no-keeper
  admin encryption enable | grep -o 'DBFS2-.*' >"$place/fixture/recovery-key"
  await 'encryption' is_encrypted
  mkdir "$place/mount/secret-name"
  seq -f 'secret-large %g' 3000 >"$place/mount/secret-name/large"
  echo secret-small >"$place/mount/secret-name/small"
  describe encrypted-files
  admin backup create "$place/backup"
  crash
  # Zeros cannot be compressed once they are encrypted, and the Raft logs consist mostly of them. Holes read as zeros too.
  find "$place/data" -type f -size +64k -exec fallocate --dig-holes {} \;
  sync --file-system "$place/data"
  # Discarding the free blocks removes the plaintext from before the conversion.
  fstrim "$place/data"
  umount "$place/data"
  archive_as encrypted config disk.image backup
  remove_system
}
