#!/bin/sh
# start.sh PASSWORD_FILE DATA RUN [OPTION...]: starts Redis with the users of users.acl.
# The password is read from a file and never appears on a command line. Only its SHA-256 hash is written, to the folder
# RUN, which should be in memory.
set -eu
umask 077
here=$(cd "$(dirname "$0")" && pwd)
password_file=$1 data=$2 run=$3
shift 3

fail() {
  echo "start.sh: $1" >&2
  exit 78
}

[ -r "$password_file" ] || fail "cannot read the password file $password_file"
password=$(cat "$password_file")
[ "${#password}" -ge 32 ] || fail "the password in $password_file has ${#password} characters; at least 32 are needed"
hash=$(printf %s "$password" | sha256sum | cut -c 1-64)
grep -Eq ' [>#]PASSWORD(_SHA256)? ' "$here/users.acl" ||
  fail "users.acl lacks the password placeholder #PASSWORD_SHA256"
# Clients report their library with CLIENT SETINFO from Redis 7.2 on. Redis 7.0 rejects an ACL that lists this command.
case $(redis-server --version) in
  *' v=7.0.'*) extra_permission='' ;;
  *) extra_permission=' +client|setinfo' ;;
esac
sed -E -e "s/ [>#]PASSWORD(_SHA256)? / #$hash /" -e "s/ [+]client[|]id/&$extra_permission/" \
  "$here/users.acl" > "$run/users.acl"

# When the append-only file is enabled, Redis ignores a snapshot and would start empty. To restore a snapshot, make it
# the base of a new append-only file.
aof_dir=$data/appendonlydir
if [ -e "$data/restore.rdb" ]; then
  [ ! -e "$aof_dir" ] || fail "restore.rdb and appendonlydir are both in $data. Move away the one you do not want."
  rm -rf "$aof_dir.new"
  mkdir "$aof_dir.new"
  cp "$data/restore.rdb" "$aof_dir.new/appendonly.aof.1.base.rdb"
  printf 'file appendonly.aof.1.base.rdb seq 1 type b\n' > "$aof_dir.new/appendonly.aof.manifest"
  mv "$aof_dir.new" "$aof_dir"
  mv "$data/restore.rdb" "$data/restored.rdb"
elif [ -e "$data/dump.rdb" ] && [ ! -e "$aof_dir" ]; then
  fail "$data has a snapshot but no append-only file; to restore the snapshot, rename dump.rdb to restore.rdb"
fi

exec redis-server "$here/redis.conf" --dir "$data" --aclfile "$run/users.acl" "$@"
