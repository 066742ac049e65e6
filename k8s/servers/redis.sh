# Starts Redis in its pod, with the users of users.conf. Their passwords go to a file, which no list of processes shows.
set -eu
umask 077

{
  echo "user default on >$(cat /etc/bourse-passwords/default) ~* &* +@all"
  grep '^user ' /etc/bourse-servers/users.conf | while read -r _ name _ _ rights; do
    echo "user $name on >$(cat "/etc/bourse-passwords/$name") $rights"
  done
} > /tmp/redis.conf

exec redis-server /tmp/redis.conf --dir /data --appendonly yes --appendfsync always
