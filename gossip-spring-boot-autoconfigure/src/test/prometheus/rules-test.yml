# Cases for `promtool test rules`. Each lists all alerts that fire at a time, and each value lasts for a minute.
# AlertRulesTest adds the rules, the intervals and the labels of the target, for each way in Scrape.java.
group_eval_order: [gossip-records, gossip-membership, gossip-network, gossip-detection, gossip-convergence, gossip-security, gossip-application]
tests:
  - name: a problem of a member names it within a minute, and ends with it
    input_series:
      - {series: 'gossip_problems{instance="a", kind="isolated", member="a"}', values: '1 1 0'}
      - {series: 'gossip_problems{instance="b", kind="not-joined", member="b"}', values: '1 1 0'}
      - {series: 'gossip_problems{instance="c", kind="id-conflict", member="c"}', values: '1 1 0'}
      - {series: 'gossip_problems{instance="d", kind="address-unreachable", member="d"}', values: '1 1 0'}
      - {series: 'gossip_problems{instance="e", kind="not-ready", member="e"}', values: '1 1 0'}
      - {series: 'gossip_problems{instance="f", kind="listener-blocked", member="f"}', values: '1 1 0'}
    promql_expr_test:
      - expr: &firing count by (alertname, member) (ALERTS{alertstate="firing"})
        eval_time: 0m
        exp_samples: []
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="GossipIsolated", member="a"}', value: 1}
          - {labels: '{alertname="GossipNotJoined", member="b"}', value: 1}
          - {labels: '{alertname="GossipNameConflict", member="c"}', value: 1}
          - {labels: '{alertname="GossipAddressUnreachable", member="d"}', value: 1}
          - {labels: '{alertname="GossipNotReady", member="e"}', value: 1}
          - {labels: '{alertname="GossipListenerBlocked", member="f"}', value: 1}
      - expr: *firing
        eval_time: 2m
        exp_samples: []

  - name: a problem that is reported for only a minute has an alert
    input_series:
      - {series: 'gossip_problems{instance="g", kind="paused", member="g"}', values: '0 1 stale'}
      - {series: 'gossip_problems{instance="m", kind="node-failed", member="m"}', values: '0 1 stale'}
      - {series: 'gossip_problems{instance="n", kind="no-sockets", member="n"}', values: '0 1 stale'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="GossipNodeFailed", member="m"}', value: 1}
          - {labels: '{alertname="GossipNoSockets", member="n"}', value: 1}
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GossipProcessPauses", member="g"}', value: 1}
      - expr: *firing
        eval_time: 3m
        exp_samples: []

  - name: a healthy cluster with a single crash has recorded figures and no alert
    input_series:
      - {series: 'gossip_problems{instance="a", kind="not-joined", member="none"}', values: '0x12'}
      - {series: 'gossip_phase{instance="a", phase="joined"}', values: '1x12'}
      - {series: 'gossip_seeds{instance="a", state="reachable"}', values: '1x12'}
      - {series: 'gossip_seeds{instance="a", state="unreachable"}', values: '1x12'}
      - {series: 'gossip_members{instance="a", state="alive"}', values: '10 9x11'}
      - {series: 'gossip_members{instance="a", state="suspect"}', values: '0x12'}
      - {series: 'gossip_members{instance="a", state="failed"}', values: '0 1x11'}
      - {series: 'gossip_member_events_total{instance="a", type="failed"}', values: '0 1x11'}
      - {series: 'gossip_member_events_total{instance="a", type="updated"}', values: '0+1x12'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="up"}', values: '3 2x11'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="down"}', values: '0x12'}
      - {series: 'gossip_zones_unreachable{instance="a"}', values: '0x12'}
      - {series: 'gossip_false_positives_total{instance="a", kind="suspicion"}', values: '0 1x11'}
      - {series: 'gossip_local_health{instance="a"}', values: '1x12'}
      - {series: 'gossip_view_agreement{instance="a"}', values: '0.9x12'}
      - {series: 'gossip_convergence_lag_seconds{instance="a", quantile="0.99"}', values: '2x12'}
      - {series: 'gossip_convergence_holding{instance="a"}', values: 'NaNx12'}
      - {series: 'gossip_rounds_capped_total{instance="a"}', values: '0+1x12'}
      - {series: 'gossip_broadcasts_dropped_total{instance="a"}', values: '0x12'}
      - {series: 'gossip_network_io_bytes_total{instance="a", direction="sent"}', values: '0+6000x12'}
      - {series: 'gossip_refused_total{instance="a", reason="replayed"}', values: '0 1x11'}
      - {series: 'gossip_refused_total{instance="a", reason="malformed"}', values: '0+60x12'}
      - {series: 'gossip_settings_file_problems{instance="a"}', values: '0x12'}
      - {series: 'gossip_settings_keys{instance="a", state="refused"}', values: '0x12'}
      - {series: 'gossip_revocation_stale{instance="a"}', values: '0x12'}
      - {series: 'gossip_revocation_failures_total{instance="a", part="file"}', values: '0x12'}
      - {series: 'gossip_events_dropped_total{instance="a"}', values: '0x12'}
      - {series: 'gossip_listeners_failed_total{instance="a"}', values: '0x12'}
      - {series: 'gossip_events_dispatch_seconds_count{instance="a", outcome="failure"}', values: '0x12'}
      - {series: 'gossip_cluster_messages_total{instance="a", event="missed"}', values: '0x12'}
      - {series: 'gossip_engine_faults_total{instance="a"}', values: '0x12'}
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[15m])
        eval_time: 12m
        exp_samples: []
      - expr: round(cluster_application_direction:gossip_network_io_bytes:rate5m, 50)
        eval_time: 12m
        exp_samples:
          - {labels: '{direction="sent"}', value: 100}
      - expr: sum(cluster_application:gossip_view_agreement:avg)
        eval_time: 12m
        exp_samples:
          - {labels: '{}', value: 0.9}

  - name: a trouble of a called service gives one alert for all its callers, unless it is brief
    input_series:
      - {series: 'gossip_problems{instance="a", kind="service-fails", member="stock"}', values: '1 1 1 0'}
      - {series: 'gossip_problems{instance="b", kind="service-fails", member="stock"}', values: '1 1 1 0'}
      - {series: 'gossip_problems{instance="a", kind="no-instance", member="mail"}', values: '1 1 1 0'}
      - {series: 'gossip_problems{instance="a", kind="no-instance", member="brief"}', values: '1 1 0 0'}
      - {series: 'gossip_problems{instance="a", kind="share-unmet", member="shop"}', values: '1 1 1 0'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GossipServiceFails", member="stock"}', value: 1}
          - {labels: '{alertname="GossipCalledServiceMissing", member="mail"}', value: 1}
          - {labels: '{alertname="GossipShareUnmet", member="shop"}', value: 1}
      - expr: *firing
        eval_time: 3m
        exp_samples: []

  - name: a service that fails a large part of its requests has an alert in its own cluster, until that ends
    input_series:
      - {series: 'gossip_phase{gossip_cluster="c", application="stock", instance="a", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="stock", instance="a", uri="/apples", outcome="SERVER_ERROR"}', values: '0+20x6 120x5'}
      - {series: 'http_server_requests_seconds_count{application="stock", instance="a", uri="/apples", outcome="SUCCESS"}', values: '0+80x12'}
      - {series: 'http_server_requests_seconds_count{application="stock", instance="a", uri="/actuator/health", outcome="SUCCESS"}', values: '0+900x12'}
      - {series: 'gossip_phase{gossip_cluster="other", application="stock", instance="b", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="stock", instance="b", uri="/apples", outcome="SUCCESS"}', values: '0+900x12'}
    promql_expr_test:
      - expr: &applications count by (alertname, gossip_cluster, application) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="GossipRequestsFail", gossip_cluster="c", application="stock"}', value: 1}
      - expr: *applications
        eval_time: 9m
        exp_samples: []

  - name: failed requests are no alert if they are rare, few, brief, the client's fault, health checks, or outside the cluster
    input_series:
      - {series: 'gossip_phase{gossip_cluster="c", application="rare", instance="a", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="rare", instance="a", uri="/", outcome="SERVER_ERROR"}', values: '0+50x8'}
      - {series: 'http_server_requests_seconds_count{application="rare", instance="a", uri="/", outcome="SUCCESS"}', values: '0+950x8'}
      - {series: 'gossip_phase{gossip_cluster="c", application="few", instance="b", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="few", instance="b", uri="/", outcome="SERVER_ERROR"}', values: '0+1x8'}
      - {series: 'gossip_phase{gossip_cluster="c", application="brief", instance="c", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="brief", instance="c", uri="/", outcome="SERVER_ERROR"}', values: '0 0 900x6'}
      - {series: 'gossip_phase{gossip_cluster="c", application="asked-wrongly", instance="d", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="asked-wrongly", instance="d", uri="/", outcome="CLIENT_ERROR"}', values: '0+900x8'}
      - {series: 'gossip_phase{gossip_cluster="c", application="down", instance="e", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="down", instance="e", uri="/actuator/health", outcome="SERVER_ERROR"}', values: '0+900x8'}
      - {series: 'http_server_requests_seconds_count{application="outside", instance="f", uri="/", outcome="SERVER_ERROR"}', values: '0+900x8'}
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[10m])
        eval_time: 8m
        exp_samples: []

  - name: a service that fails most calls has an alert, although callers now and then report that all fail
    input_series:
      - {series: 'gossip_phase{gossip_cluster="c", application="stock", instance="a", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="stock", instance="a", uri="/apples", outcome="SERVER_ERROR"}', values: '0+800x8'}
      - {series: 'http_server_requests_seconds_count{application="stock", instance="a", uri="/apples", outcome="SUCCESS"}', values: '0+200x8'}
      - {series: 'gossip_problems{gossip_cluster="c", application="shop", instance="b", kind="service-fails", member="stock"}', values: '0 1 0 0 1 0 0 1 0'}
    promql_expr_test:
      - expr: *applications
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="GossipRequestsFail", gossip_cluster="c", application="stock"}', value: 1}

  - name: a service that fails all calls has one alert
    input_series:
      - {series: 'gossip_phase{gossip_cluster="c", application="stock", instance="a", phase="joined"}', values: '1x12'}
      - {series: 'http_server_requests_seconds_count{application="stock", instance="a", uri="/apples", outcome="SERVER_ERROR"}', values: '0+900x8'}
      - {series: 'gossip_problems{gossip_cluster="c", application="shop", instance="b", kind="service-fails", member="stock"}', values: '1x8'}
    promql_expr_test:
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="GossipServiceFails", member="stock"}', value: 1}

  - name: a trouble of the network gives one alert for all who report it
    input_series:
      - {series: 'gossip_problems{instance="a", kind="network-cut", member="a"}', values: '1x20'}
      - {series: 'gossip_problems{instance="b", kind="network-cut", member="b"}', values: '1x20'}
      - {series: 'gossip_problems{instance="a", kind="udp-blocked", member="a"}', values: '1x20'}
      - {series: 'gossip_problems{instance="b", kind="udp-blocked", member="b"}', values: '1x20'}
      - {series: 'gossip_problems{instance="a", kind="tcp-blocked", member="a"}', values: '1x20'}
      - {series: 'gossip_problems{instance="b", kind="tcp-blocked", member="b"}', values: '1x20'}
      - {series: 'gossip_problems{instance="a", kind="large-datagrams-lost", member="a"}', values: '1x20'}
      - {series: 'gossip_problems{instance="b", kind="large-datagrams-lost", member="b"}', values: '1x20'}
      - {series: 'gossip_problems{instance="a", kind="service-mesh", member="a"}', values: '1x20'}
      - {series: 'gossip_problems{instance="b", kind="service-mesh", member="b"}', values: '1x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="GossipNetworkCut"}', value: 1}
          - {labels: '{alertname="GossipUdpBlocked"}', value: 1}
          - {labels: '{alertname="GossipTcpBlocked"}', value: 1}
          - {labels: '{alertname="GossipLargeDatagramsLost"}', value: 1}
          - {labels: '{alertname="GossipServiceMesh"}', value: 1}

  - name: all members that stay apart from a stranger give one alert
    input_series:
      - {series: 'gossip_problems{instance="a", kind="kept-apart", member="a"}', values: '1x20'}
      - {series: 'gossip_problems{instance="b", kind="kept-apart", member="b"}', values: '1x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="GossipKeptApart"}', value: 1}

  - name: all callers together give one alert for the member that they avoid
    input_series:
      - {series: 'gossip_problems{instance="a", kind="calls-fail", member="c"}', values: '1x20'}
      - {series: 'gossip_problems{instance="b", kind="calls-fail", member="c"}', values: '1x20'}
      - {series: 'gossip_problems{instance="a", kind="flapping", member="d"}', values: '1x20'}
      - {series: 'gossip_problems{instance="b", kind="flapping", member="d"}', values: '1x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GossipCallsFail", member="c"}', value: 1}
          - {labels: '{alertname="GossipFlapping", member="d"}', value: 1}

  - name: a long pause gives one alert, for the member that was paused
    input_series:
      - {series: 'gossip_problems{instance="a", kind="paused", member="a"}', values: '0 1 0'}
      - {series: 'gossip_problems{instance="a", kind="declared-dead", member="a"}', values: '0 1 0'}
      - {series: 'gossip_false_positives_total{instance="b", kind="death"}', values: '0 1x5'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="GossipFalseDeaths", member="a"}', value: 1}
      - expr: *firing
        eval_time: 2m
        exp_samples: []

  - name: a long pause gives one alert also if the death is scraped later
    input_series:
      - {series: 'gossip_problems{instance="a", kind="paused", member="a"}', values: '0 1 stale'}
      - {series: 'gossip_problems{instance="a", kind="declared-dead", member="a"}', values: '_ _ 1 stale'}
    promql_expr_test:
      - expr: count by (alertname, member) (max_over_time(ALERTS{alertstate="firing"}[5m]))
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="GossipFalseDeaths", member="a"}', value: 1}

  - name: a member that flaps keeps its alert while a scrape finds it dead
    input_series:
      - {series: 'gossip_problems{instance="a", kind="flapping", member="d"}', values: '1 stale 1 stale'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m45s
        exp_samples:
          - {labels: '{alertname="GossipFlapping", member="d"}', value: 1}
      - expr: *firing
        eval_time: 5m
        exp_samples: []

  - name: brief suspicions at different instances are not a long one
    input_series:
      - {series: 'gossip_members{instance="a", state="suspect"}', values: '0 1 0 1 0 1'}
      - {series: 'gossip_members{instance="b", state="suspect"}', values: '0 0 1 0 1 0'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples: []

  - name: a cut between zones still has an alert after the hold
    input_series:
      - {series: 'gossip_problems{instance="a", kind="network-cut", member="a"}', values: '1x20'}
      - {series: 'gossip_zones_unreachable{instance="a"}', values: '1x4 0x10'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GossipZoneUnreachable"}', value: 1}
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="GossipNetworkCut"}', value: 1}

  - name: an isolated member does not blame zones
    input_series:
      - {series: 'gossip_problems{instance="a", kind="isolated", member="a"}', values: '1x20'}
      - {series: 'gossip_zones_unreachable{instance="a"}', values: '1x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GossipIsolated", member="a"}', value: 1}

  - name: an old lag is no trouble in a cluster at rest
    input_series:
      - {series: 'gossip_convergence_lag_seconds{instance="a", quantile="0.99"}', values: '131x20'}
      - {series: 'gossip_member_events_total{instance="a", type="updated"}', values: '0 5x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 12m
        exp_samples: []

  - name: symptoms alert only without a known cause in their own cluster
    input_series:
      - {series: 'gossip_seeds{instance="a", state="reachable"}', values: '0x40'}
      - {series: 'gossip_seeds{instance="a", state="unreachable"}', values: '1x40'}
      - {series: 'gossip_member_events_total{instance="a", type="updated"}', values: '0+1x40'}
      - {series: 'gossip_phase{instance="a", phase="joined"}', values: '1x40'}
      - {series: 'gossip_members{instance="a", state="suspect"}', values: '1x40'}
      - {series: 'gossip_false_positives_total{instance="a", kind="suspicion"}', values: '0+5x40'}
      - {series: 'gossip_local_health{instance="a"}', values: '5x40'}
      - {series: 'gossip_view_agreement{instance="a"}', values: '0.5x40'}
      - {series: 'gossip_convergence_lag_seconds{instance="a", quantile="0.99"}', values: '8x40'}
      - {series: 'gossip_convergence_holding{instance="a"}', values: '0.5x40'}
      - {series: 'gossip_problems{instance="b", kind="udp-blocked", member="b"}', values: '1x15 0x25'}
      - {series: 'gossip_problems{instance="z", kind="isolated", member="z", gossip_cluster="other"}', values: '0x20 1x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="GossipUdpBlocked"}', value: 1}
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="GossipIsolated", member="z"}', value: 1}
          - {labels: '{alertname="GossipNoSeedReachable"}', value: 1}
          - {labels: '{alertname="GossipMembersSuspectForLong"}', value: 1}
          - {labels: '{alertname="GossipFalseSuspicions"}', value: 1}
          - {labels: '{alertname="GossipLocalHealthDegraded"}', value: 1}
          - {labels: '{alertname="GossipViewsDiverge"}', value: 1}
          - {labels: '{alertname="GossipConvergenceSlow"}', value: 1}
          - {labels: '{alertname="GossipUpdateNotEverywhere"}', value: 1}

  - name: scaling down to the last instance is no trouble
    input_series:
      - {series: 'gossip_seeds{instance="a", state="reachable"}', values: '0x20'}
      - {series: 'gossip_seeds{instance="a", state="unreachable"}', values: '1x20'}
      - {series: 'gossip_phase{instance="a", phase="joining"}', values: '1x20'}
      - {series: 'gossip_phase{instance="a", phase="joined"}', values: '0x20'}
      - {series: 'gossip_problems{instance="a", kind="not-joined", member="a"}', values: '0x20'}
      - {series: 'gossip_members{instance="a", state="alive"}', values: '10 1x20'}
      - {series: 'gossip_members{instance="a", state="failed"}', values: '0x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []

  - name: many failures alert until the members are replaced
    input_series:
      - {series: 'gossip_members{instance="a", state="alive"}', values: '10 6x4 10'}
      - {series: 'gossip_members{instance="a", state="failed"}', values: '0 4x9'}
      - {series: 'gossip_members{instance="b", state="alive"}', values: '10 6x4 10'}
      - {series: 'gossip_members{instance="b", state="failed"}', values: '0 4x9'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="GossipMembersLost"}', value: 1}
      - expr: *firing
        eval_time: 7m
        exp_samples: []

  - name: a job that has left is no trouble, even if a member fails later
    input_series:
      - {series: 'gossip_service_instances{instance="a", service="shop", status="up"}', values: '1x40'}
      - {series: 'gossip_service_instances{instance="a", service="job", status="up"}', values: '1 0x20'}
      - {series: 'gossip_member_events_total{instance="a", type="failed"}', values: '0x5 1x9'}
    promql_expr_test:
      - expr: &services count by (alertname, service) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: *services
        eval_time: 7m
        exp_samples: []

  - name: a service that has crashed alerts until it is back
    input_series:
      - {series: 'gossip_service_instances{instance="a", service="shop", status="up"}', values: '1x40'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="up"}', values: '2 0x30 1'}
      - {series: 'gossip_member_events_total{instance="a", type="failed"}', values: '0 2x40'}
    promql_expr_test:
      - expr: *services
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GossipServiceWithoutInstances", service="books"}', value: 1}
      - expr: *services
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="GossipServiceWithoutInstances", service="books"}', value: 1}
      - expr: *services
        eval_time: 33m
        exp_samples: []

  - name: a crash of a service is noticed although a scrape has failed
    input_series:
      - {series: 'gossip_service_instances{instance="a", service="books", status="up"}', values: '2 stale 0x5'}
      - {series: 'gossip_member_events_total{instance="a", type="failed"}', values: '0 stale 2x5'}
    promql_expr_test:
      - expr: *services
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="GossipServiceWithoutInstances", service="books"}', value: 1}

  - name: instances out of service alert only if none is left
    input_series:
      - {series: 'gossip_service_instances{instance="a", service="shop", status="up"}', values: '1x40'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="up"}', values: '1x4 0x5'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="out-of-service"}', values: '1x4 2x5'}
    promql_expr_test:
      - expr: *services
        eval_time: 4m
        exp_samples: []
      - expr: *services
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="GossipServiceWithoutInstances", service="books"}', value: 1}

  - name: instances that are down give one alert
    input_series:
      - {series: 'gossip_service_instances{instance="a", service="shop", status="up"}', values: '1x40'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="up"}', values: '1x4 0x5'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="down"}', values: '1x4 2x5'}
    promql_expr_test:
      - expr: *services
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="GossipInstancesDown", service="books"}', value: 1}
      - expr: *services
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="GossipServiceWithoutInstances", service="books"}', value: 1}

  - name: a service that was never up alerts when it is down
    input_series:
      - {series: 'gossip_service_instances{instance="a", service="shop", status="up"}', values: '1x40'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="down"}', values: '1x5'}
    promql_expr_test:
      - expr: *services
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="GossipInstancesDown", service="books"}', value: 1}

  - name: a member that is isolated does not report services
    input_series:
      - {series: 'gossip_phase{instance="a", phase="isolated"}', values: '0 1x5'}
      - {series: 'gossip_service_instances{instance="a", service="books", status="up"}', values: '2 0x5'}
      - {series: 'gossip_member_events_total{instance="a", type="failed"}', values: '0 2x5'}
    promql_expr_test:
      - expr: *services
        eval_time: 4m
        exp_samples: []

  - name: a pod behind two Kubernetes services gives each alert once
    input_series:
      - {series: 'gossip_service_instances{instance="a", pod="a", service="web", exported_service="books", status="down"}', values: '1x3'}
      - {series: 'gossip_service_instances{instance="a", pod="a", service="headless", exported_service="books", status="down"}', values: '1x3'}
      - {series: 'gossip_members{instance="a", pod="a", service="web", state="alive"}', values: '10 6x2'}
      - {series: 'gossip_members{instance="a", pod="a", service="web", state="failed"}', values: '0 4x2'}
      - {series: 'gossip_members{instance="a", pod="a", service="headless", state="alive"}', values: '10 6x2'}
      - {series: 'gossip_members{instance="a", pod="a", service="headless", state="failed"}', values: '0 4x2'}
    promql_expr_test:
      - expr: *services
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="GossipInstancesDown", service="books"}', value: 1}
          - {labels: '{alertname="GossipMembersLost"}', value: 1}

  - name: one refused packet is no trouble
    input_series:
      - {series: 'gossip_refused_total{instance="a", reason="plain"}', values: '0 1x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 7m
        exp_samples: []

  - name: refused keys alert unless the joining member does
    input_series:
      - {series: 'gossip_refused_total{instance="a", reason="plain"}', values: '0+2x20'}
      - {series: 'gossip_problems{instance="b", kind="not-joined", member="b"}', values: '1x8 0x12'}
    promql_expr_test:
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="GossipNotJoined", member="b"}', value: 1}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="GossipKeysRefused"}', value: 1}

  - name: a blocked listener explains dropped events
    input_series:
      - {series: 'gossip_problems{instance="a", kind="listener-blocked", member="a"}', values: '1x20'}
      - {series: 'gossip_events_dropped_total{instance="a"}', values: '0+1x9'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="GossipListenerBlocked", member="a"}', value: 1}

  - name: counters of faults alert when they rise
    input_series:
      - {series: 'gossip_refused_total{instance="a", reason="forged"}', values: '0+900x20'}
      - {series: 'gossip_refused_total{instance="a", reason="rate"}', values: '0+900x20'}
      - {series: 'gossip_rounds_capped_total{instance="a"}', values: '0+900x20'}
      - {series: 'gossip_events_dropped_total{instance="a"}', values: '0+900x20'}
      - {series: 'gossip_listeners_failed_total{instance="a"}', values: '0+900x20'}
      - {series: 'gossip_engine_faults_total{instance="a"}', values: '0+900x20'}
      - {series: 'gossip_events_dispatch_seconds_count{instance="a", outcome="failure"}', values: '0x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="GossipForged"}', value: 1}
          - {labels: '{alertname="GossipFlooded"}', value: 1}
          - {labels: '{alertname="GossipBandwidthTooSmall"}', value: 1}
          - {labels: '{alertname="GossipEventsDropped"}', value: 1}
          - {labels: '{alertname="GossipListenersFail"}', value: 1}
          - {labels: '{alertname="GossipEngineFault"}', value: 1}

  - name: lasting problems with settings are alerts, a file that is being saved is not
    input_series:
      - {series: 'gossip_settings_file_problems{instance="a"}', values: '1x8'}
      - {series: 'gossip_settings_file_problems{instance="b"}', values: '0x7 1'}
      - {series: 'gossip_settings_keys{instance="a", state="refused"}', values: '1x8'}
      - {series: 'gossip_settings_keys{instance="b", state="held"}', values: '1x8'}
      - {series: 'gossip_problems{instance="a", kind="setting-ignored", member="a"}', values: '1x8'}
      - {series: 'gossip_problems{instance="b", kind="setting-ignored", member="b"}', values: '1x8'}
    promql_expr_test:
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="GossipSettingsFile"}', value: 1}
          - {labels: '{alertname="GossipSettingRefused"}', value: 1}
          - {labels: '{alertname="GossipSettingIgnored"}', value: 1}

  - name: a stale revocation list and lasting failures are alerts, one failure is not
    input_series:
      - {series: 'gossip_revocation_stale{instance="a"}', values: '1x8'}
      - {series: 'gossip_revocation_stale{instance="b"}', values: '1 0x7'}
      - {series: 'gossip_revocation_failures_total{instance="a", part="file"}', values: '0+9x8'}
      - {series: 'gossip_revocation_failures_total{instance="b", part="source"}', values: '0x6 1 1'}
    promql_expr_test:
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="GossipRevocationStale"}', value: 1}
          - {labels: '{alertname="GossipRevocationFails"}', value: 1}

  - name: missed and unreadable messages and their failing listeners are alerts, unknown names are not
    input_series:
      - {series: 'gossip_cluster_messages_total{instance="a", event="missed"}', values: '0 0 1x5'}
      - {series: 'gossip_cluster_messages_total{instance="b", event="unreadable"}', values: '0 0 1x5'}
      - {series: 'gossip_cluster_messages_total{instance="c", event="unknown"}', values: '0+900x7'}
      - {series: 'gossip_cluster_messages_total{instance="d", event="listener-failed"}', values: '0 0 1x5'}
      - {series: 'gossip_problems{instance="e", kind="messages-refused", member="e"}', values: '0 0 1x5'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="GossipMessagesMissed"}', value: 2}
          - {labels: '{alertname="GossipMessagesRefused"}', value: 1}
          - {labels: '{alertname="GossipListenersFail"}', value: 1}

  - name: a summary names the members concerned, once
    input_series:
      - {series: 'gossip_problems{instance="a", kind="tcp-blocked", member="c", gossip_cluster="shop"}', values: '1x5'}
      - {series: 'gossip_problems{instance="b", kind="tcp-blocked", member="c", gossip_cluster="shop"}', values: '1x5'}
      - {series: 'gossip_problems{instance="d", kind="tcp-blocked", member="d", gossip_cluster="shop"}', values: '0x5'}
      - {series: 'gossip_problems{instance="y", kind="tcp-blocked", member="z", gossip_cluster="other"}', values: '0 0 1'}
    alert_rule_test:
      - alertname: GossipTcpBlocked
        eval_time: 2m
        exp_alerts:
          - exp_labels: {gossip_cluster: shop, severity: warning}
            exp_annotations:
              summary: TCP is blocked from a b to c
              description: UDP works, but a killed process is noticed later. The log (TCP_BLOCKED) has the addresses. Allow TCP between them.
              runbook_url: docs/observability/ALERTS.md#gossiptcpblocked
