# Failing and waiting.

fail() {
  echo "$*" >&2
  exit 1
}

not() { ! "$@"; }

await() { # SECONDS COMMAND...: until the command succeeds
  local deadline=$((SECONDS + $1))
  until "${@:2}" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "Not within $1 s: ${*:2}"
    sleep 1
  done
}
