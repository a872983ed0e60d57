# Life without troubles, in which no alert may fire. No new step begins in the last third.

ordinary() { # MINUTES
  [[ $1 =~ ^[1-9][0-9]*$ ]] || usage
  local steps=(deploy run_job scale_up run_job scale_down drain keep_one_instance) count=0 host
  down
  trap down EXIT
  install_cluster
  # These get a new id at each start, as by default. The others keep theirs.
  for host in shop-2 books-1 books-3 books-5 job-1; do unconfigure "$host" gossip.node-id; done
  start_cluster
  local rest_at=$((SECONDS + $1 * 40)) end=$((SECONDS + $1 * 60))
  while ((SECONDS < rest_at)); do
    step "${steps[count++ % ${#steps[@]}]}"
    sleep 45
  done
  step sleep $((end > SECONDS ? end - SECONDS : 0))
  judge_ordinary
}

step() {
  echo "$(date +%T) $*"
  "$@"
}

deploy() {
  local host
  for host in "${CLUSTER[@]}"; do
    restart "$host" "gossip.instance.version=$SECONDS"
    sleep 5
  done
}

run_job() {
  launch job-1
  sleep 20
  stop job-1
}

scale_up() { launch books-5 books-6; }

scale_down() {
  local host
  for host in books-{6,5,4,3}; do stop "$host"; done
  sleep 150
  launch books-3 books-4
}

drain() {
  restart books-2 gossip.instance.weight=0
  set_status books-4 OUT_OF_SERVICE
  sleep 150
  set_status books-4 CANCEL_OVERRIDE
  restart books-2 gossip.instance.weight=1
}

keep_one_instance() {
  local host others=(shop-1 shop-2 books-1 books-2 books-3)
  for host in "${others[@]}"; do stop "$host"; done
  sleep 360
  launch "${others[@]}"
}

judge_ordinary() {
  local fired
  has_result "count(gossip_members{state='alive'} == ${#CLUSTER[@]}) == ${#CLUSTER[@]}" || fail "Prometheus does not see a complete cluster."
  has_result 'increase(drill_calls_total{answered!="nobody"}[1m]) > 0' || fail "No calls are answered."
  fired=$(fired_alerts | xargs)
  [[ -z $fired ]] || fail "These alerts have fired: $fired"
  echo "No alert has fired. Logs and the data of Prometheus are in $LIVE."
}
