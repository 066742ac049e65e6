#!/bin/sh
# Prints random secrets for an overlay that includes these servers, such as 'complete'. Needs openssl.
#
#     sh k8s/servers/secrets.sh | kubectl --namespace=bourse create -f -
#
# 'create' leaves existing secrets alone. 'apply' would replace them, and so lock you out of your market.
set -eu

random() { openssl rand -hex 32; }
secret() { printf -- '---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: bourse-%s\nstringData:\n' "$1"; }
key() { printf '  %s: "%s"\n' "$1" "$2"; }
lines() { printf '  %s: |\n' "$1" && sed 's/^/    /'; }

secret exchange
for name in node gateway reader; do key $name "$(random)"; done
secret gateway
key secret "$(random)"
secret management
key token "$(random)"
secret vendors
key tokens "vendor=$(random)"
secret operator
key password "$(openssl rand -hex 16)"

server=$(key bourse "$(random)")
for group in gateway reporting web; do
  password=$(random)
  server=$(echo "$server" && key bourse_$group "$password")
  secret database-$group
  key url "postgresql://bourse_$group:$password@bourse-postgres:5432/bourse"
done
secret postgres-server
echo "$server"

server=''
secret redis
for user in default $(sed -n 's/^user \([a-z]*\) .*/\1/p' "$(dirname "$0")/users.conf"); do
  password=$(random)
  server=$(echo "$server" && key "$user" "$password")
  key "$user" "redis://$user:$password@bourse-redis:6379"
done
secret redis-server
echo "$server"

# FIX clients must be told to trust this certificate, until you replace it by one of an authority.
pair=$(openssl req -x509 -newkey rsa:3072 -nodes -days 365 -subj /CN=bourse-fix -keyout /dev/stdout 2>/dev/null)
secret fix
echo "$pair" | sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' | lines tls.crt
echo "$pair" | sed -n '/BEGIN PRIVATE KEY/,/END PRIVATE KEY/p' | lines tls.key
