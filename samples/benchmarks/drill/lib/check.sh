# Verifies what the starter and the alerts say about each trouble, and that the remedy helps.

# The shortest time for which a trouble lasts, so that wrong alerts can fire.
HOLD_SECONDS=${HOLD_SECONDS:-90}

check() { # [TROUBLE...]
  local name status=0
  (($#)) || set -- $(trouble_names)
  for name; do trouble_file "$name" >/dev/null; done
  down
  trap down EXIT
  printf '| trouble | logged after (s) | alert | fires after (s) | over after (s) |\n|---|---|---|---|---|\n'
  for name; do
    check_trouble "$name" & # not in a condition, where bash would ignore errors
    wait $! || {
      echo "| $name | FAILED | | | |"
      alerts >&2 || true
      status=1
    }
    keep_cluster "$DIR/checked/${name#*/}"
  done
  return $status
}

check_trouble() { # NAME
  local logged fired=– remedied_at all
  stage_trouble "$1"
  local caused_at=$SECONDS
  cause
  await 180 grep -E "$SENTENCE" "$LIVE"/$WITNESS/log
  logged=$((SECONDS - caused_at))
  if [[ $ALERT ]]; then
    await "$ALERT_SECONDS" fires "$ALERT" "$NAMED"
    fired=$((SECONDS - caused_at))
  fi
  while ((SECONDS - caused_at < HOLD_SECONDS)); do sleep 1; done
  alerts >"$LIVE/alerts"
  remedied_at=$SECONDS
  remedy
  await "$RECOVERY_SECONDS" is_healthy
  all=$(fired_alerts | sed -E "/^($MAY_FIRE)$/d" | xargs)
  [[ $all == "$ALERT" ]] || fail "Expected ${ALERT:-no alert}, but these have fired: $all"
  echo "| $1 | $logged | ${ALERT:-none} | $fired | $((SECONDS - remedied_at)) |"
}

fires() { # ALERT SUMMARY
  active_alerts | jq -e --arg name "$1" --arg summary "$2" \
    'any(.state == "firing" and .labels.alertname == $name and (.annotations.summary | test($summary)))'
}

is_healthy() {
  local host
  not has_result 'ALERTS{alertstate="firing"} or gossip_problems == 1' || return
  has_result "increase(drill_calls_total{answered='$VICTIM'}[15s]) > 0" || return
  for host in "${CLUSTER[@]}"; do
    get "$host" gossip | jq -e '.members and (.problems | length) + (.notCalled | length) == 0' || return
  done
}

keep_cluster() { # FOLDER: for the logs and the data of Prometheus
  down
  rm -rf "$1"
  mkdir -p "${1%/*}"
  mv "$LIVE" "$1"
}
