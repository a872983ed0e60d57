# The application on one host. Its name is that of the host without the number.

JAVA=(java -Xms64m -Xmx96m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData)
CLASSES=$HERE/target/drill.jsa

# An archive of the loaded classes shortens each later start.
archive_classes() {
  [[ ! $CLASSES -nt $JAR ]] || return 0
  on hub "${JAVA[@]}" "-XX:ArchiveClassesAtExit=$CLASSES.$DRILL" -jar "$JAR" --spring.application.name=shop \
    --gossip.bind.host=127.0.0.1 "--drill.hooks=$LIVE" >"$DIR/archive.log" 2>&1 &
  await 180 http --fail localhost:8080/actuator/prometheus
  sleep 3 # until the first call
  signal hub TERM
  wait $! || true
  mv -f "$CLASSES.$DRILL" "$CLASSES"
}

configure() { printf '%s\n' "${@:2}" >>"$LIVE/$1/application.properties"; } # HOST NAME=VALUE...: the last value counts
unconfigure() { sed -i "/^$2=/d" "$LIVE/$1/application.properties"; }       # HOST NAME
hook_on() { touch "$LIVE/$1/$2"; }                                          # HOST HOOK
hook_off() { rm "$LIVE/$1/$2"; }

install_instance() { # HOST
  mkdir -p "$LIVE/$1"
  configure "$1" "spring.application.name=${1%-*}" "gossip.node-id=$1" "gossip.bind.host=${ADDRESS[$1]}" \
    "gossip.seeds=${ADDRESS[shop-1]},${ADDRESS[books-1]}" gossip.security.insecure=true drill.hooks=. \
    "gossip.instance.metadata.host=$1" "gossip.instance.metadata.management.address=${ADMIN_ADDRESS[$1]}"
}

start() { # HOST
  (cd "$LIVE/$1" && on "$1" setsid --fork "${JAVA[@]}" "-XX:SharedArchiveFile=$CLASSES" -jar "$JAR" >>log 2>&1 </dev/null)
}

processes() { ip netns pids "$(namespace "$1")"; }
runs() { [[ -n $(processes "$1") ]]; }
signal() { processes "$1" | xargs --no-run-if-empty kill "-$2" 2>/dev/null || true; } # HOST SIGNAL
limit_files() { prlimit "--pid=$(processes "$1")" "--nofile=$2:"; }                     # HOST NUMBER

stop() { # HOST [SIGNAL]
  signal "$1" "${2:-TERM}"
  await 60 not runs "$1"
}

await_start() { await 180 get "$1" health/liveness; }

launch() { # HOST...
  local host
  for host; do start "$host"; done
  for host; do await_start "$host"; done
}

restart() { # HOST [NAME=VALUE...]
  stop "$1"
  configure "$@"
  launch "$1"
}

set_status() { # HOST STATUS
  http --fail -H 'Content-Type: application/json' -d "{\"status\":\"$2\"}" "${ADMIN_ADDRESS[$1]}:8080/actuator/gossip" >/dev/null
}

require_host() { [[ -n $1 && -e $LIVE/$1/log ]] || fail "No instance was started on '$1'. See: drill hosts"; }

get() { # HOST PATH
  require_host "$1"
  http --write-out '\n' "${ADMIN_ADDRESS[$1]}:8080/actuator/${2#/actuator/}"
}

log() { # HOST
  require_host "$1"
  cat "$LIVE/$1/log"
}

hosts() {
  local host
  for host in "${HOSTS[@]}"; do
    [[ ! -e $LIVE/$host/log ]] || echo "$host ${ADDRESS[$host]}"
  done
}
