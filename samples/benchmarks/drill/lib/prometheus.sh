# A Prometheus in the hub, with the rules that the project ships.

start_prometheus() {
  local host
  cat >"$LIVE/prometheus.yml" <<YAML
global: {scrape_interval: 5s, evaluation_interval: 5s}
rule_files: ['$RULES']
scrape_configs:
  - job_name: drill
    metrics_path: /actuator/prometheus
    relabel_configs: [{source_labels: [__meta_gossip_metadata_host], regex: (.+), target_label: instance}]
    file_sd_configs: [{files: [outsider.yml]}]
    http_sd_configs:
YAML
  for host in "${SEEDS[@]}"; do
    echo "      - {url: 'http://${ADMIN_ADDRESS[$host]}:8080/actuator/gossiptargets', refresh_interval: 5s}"
  done >>"$LIVE/prometheus.yml"
  if [[ ${ALERT:-} == GossipNotJoined ]]; then # no member can list an instance that never joins
    echo "- {targets: ['${ADMIN_ADDRESS[$VICTIM]}:8080'], labels: {instance: $VICTIM}}" >"$LIVE/outsider.yml"
  fi
  on hub setsid --fork prometheus "--config.file=$LIVE/prometheus.yml" "--storage.tsdb.path=$LIVE/prometheus" \
    --web.listen-address=127.0.0.1:9090 >"$LIVE/prometheus.log" 2>&1 </dev/null
  await 60 http --fail 127.0.0.1:9090/-/ready
}

ask_prometheus() { # PROMQL FILTER: the filter of jq is applied to each result
  http 127.0.0.1:9090/api/v1/query --data-urlencode "query=$1" | jq -r "if .error then error(.error) else .data.result[] | $2 end"
}

query() { ask_prometheus "$1" '"\(.metric) \(.value[1])"'; }
has_result() { [[ -n $(query "$1") ]]; }
active_alerts() { http 127.0.0.1:9090/api/v1/alerts | jq .data.alerts; }

alerts() {
  active_alerts | jq -r 'map(select(.state == "firing")) | if . == [] then "No alert fires." else .[] |
    "\(.labels.alertname): \(.annotations | "\(.summary)\n  \(.description)\n  \(.runbook_url)")" end'
}

# One line for each alert that has fired in this cluster, also if it has ended.
fired_alerts() { ask_prometheus 'max_over_time(ALERTS{alertstate="firing"}[15d])' .metric.alertname | sort; }
