# Usage: build/maven.sh STEP, with a step of maven.mjs. Maven and the integration tests run this script.
set -eu
cd "${0%/*}/.."
if ! command -v node >/dev/null 2>&1 || ! command -v npm >/dev/null 2>&1; then
  echo "webroot: the page needs Node.js 20.19 or newer to build, and 'node' or 'npm' is not on the PATH." >&2
  echo "webroot: install it (on Debian: apt-get install nodejs npm) and run the same command again." >&2
  exit 1
fi
exec node build/maven.mjs "$@"
