# Starts PostgreSQL in its pod. Each start creates what is missing, so a new release can bring a new role.
set -eu
export PGDATA=/data/postgres

if [ ! -d $PGDATA ]; then
  # Under another name first, so that a pod that dies meanwhile begins again.
  rm -rf $PGDATA.new
  initdb --pgdata=$PGDATA.new --username=bourse --auth-local=reject --auth-host=scram-sha-256 --encoding=UTF8 \
    --locale=C --no-instructions
  echo 'host bourse all all scram-sha-256' >> $PGDATA.new/pg_hba.conf
  echo 'CREATE DATABASE bourse' | postgres --single -D $PGDATA.new --exit_on_error=true postgres
  mv $PGDATA.new $PGDATA
fi
chmod 700 $PGDATA

{
  cat /etc/bourse-servers/roles.sql
  for file in /etc/bourse-passwords/*; do echo "ALTER ROLE ${file##*/} PASSWORD '$(cat "$file")';"; done
} | postgres --single -j --exit_on_error=true --log_min_error_statement=panic bourse

exec postgres --listen_addresses='*' --unix_socket_directories= --max_connections=200
