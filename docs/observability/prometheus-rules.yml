# Recording and alert rules for the meters of a gossip node, see ALERTS.md. For Prometheus 2.31 and later.
#
# They group by `gossip_cluster` (gossip.cluster-name, a tag of each meter), by `application` (management.metrics.tags.application), by `member`
# (a node id) and by `instance`, a label of Prometheus. A meter without a value is NaN, which causes no alert.
#
# Scrapes may be a minute apart. So a range spans at least two minutes, and a problem that ends after a minute has no `for`.
#
# Many members report the same trouble of the network. It gives one alert for the cluster, whose summary looks up the members.
groups:
  - name: gossip-records
    rules:
      - record: cluster_application_direction:gossip_network_io_bytes:rate5m
        expr: sum by (gossip_cluster, application, direction) (rate(gossip_network_io_bytes_total[5m]))
      - record: cluster_application_kind:gossip_false_positives:rate10m
        # All instances see the same wrong suspicion or death, so the maximum is the number of them.
        expr: max by (gossip_cluster, application, kind) (rate(gossip_false_positives_total[10m]))
      - record: cluster_application:gossip_view_agreement:avg
        expr: avg by (gossip_cluster, application) (gossip_view_agreement)
      - record: cluster:gossip_known_cause:max2m
        # Exists while a problem with an alert of its own explains suspicions and slow gossip. The alerts for these symptoms then wait.
        expr: >-
          max by (gossip_cluster) (max_over_time(
          gossip_problems{kind=~"id-conflict|address-unreachable|isolated|network-cut|udp-blocked|declared-dead"}[2m]
          )) == 1

  - name: gossip-membership
    rules:
      - alert: GossipIsolated
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="isolated"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.member }} at {{ $labels.instance }} is isolated from the cluster'
          description: >-
            It hears no other member. Its log (ISOLATED) says whether their processes have ended. If they run, restore the network of its host.
          runbook_url: docs/observability/ALERTS.md#gossipisolated
      - alert: GossipNotJoined
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="not-joined"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.member }} at {{ $labels.instance }} cannot join the cluster'
          description: >-
            None of its seeds has accepted it since its start. Its log (NOT_JOINED) gives the reason for each seed.
          runbook_url: docs/observability/ALERTS.md#gossipnotjoined
      - alert: GossipNameConflict
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="id-conflict"}) == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'Two processes have the node id {{ $labels.member }}; the one at {{ $labels.instance }} is silent'
          description: >-
            The silent one is not called. Its log (ID_CONFLICT) has the address of the other. Stop one of the two, and give it a gossip.node-id of its
            own.
          runbook_url: docs/observability/ALERTS.md#gossipnameconflict
      - alert: GossipAddressUnreachable
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="address-unreachable"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.member }} at {{ $labels.instance }} cannot be reached at the address that it announces'
          description: >-
            The other members have declared it dead. Its log (ADDRESS_UNREACHABLE) has the address, which they must reach over UDP and TCP.
          runbook_url: docs/observability/ALERTS.md#gossipaddressunreachable
      - alert: GossipNoSeedReachable
        expr: >-
          sum by (gossip_cluster, application) (
          gossip_phase{phase="joined"} == 1
          and on (gossip_cluster, application, instance) gossip_seeds{state="reachable"} == 0
          and on (gossip_cluster, application, instance) gossip_seeds{state="unreachable"} > 0
          )
          unless on (gossip_cluster) cluster:gossip_known_cause:max2m
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'No seed of {{ $labels.application }} answers'
          description: >-
            The cluster still works, but new instances cannot join through these seeds. Set gossip.seeds to members that run.
          runbook_url: docs/observability/ALERTS.md#gossipnoseedreachable
      - alert: GossipMembersSuspectForLong
        expr: >-
          max by (gossip_cluster) (min_over_time(gossip_members{state="suspect"}[2m])) > 0
          unless on (gossip_cluster) cluster:gossip_known_cause:max2m
          unless on (gossip_cluster) gossip_zones_unreachable > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: >-
            Members of cluster {{ $labels.gossip_cluster }} are suspected for minutes; ask
            {{- range printf `topk(1, gossip_members{gossip_cluster=%q, state="suspect"})` $labels.gossip_cluster
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          description: >-
            A suspicion normally ends within a minute. /actuator/gossip?state=suspect (management.endpoints.web.exposure.include=gossip) lists the
            members and their accusers.
          runbook_url: docs/observability/ALERTS.md#gossipmemberssuspectforlong
      - alert: GossipMembersLost
        expr: >-
          max by (gossip_cluster) (
          gossip_members{state="failed"} - min_over_time(gossip_members{state="failed"}[15m])
          > ignoring (state) 0.25 * (max_over_time(gossip_members{state="alive"}[15m]) >= 8)
          and on (gossip_cluster, application, instance) gossip_members{state="alive"} < 0.75 * max_over_time(gossip_members{state="alive"}[15m])
          unless on (gossip_cluster, application, instance) gossip_problems{kind=~"isolated|address-unreachable"} == 1
          )
          unless on (gossip_cluster) max_over_time(gossip_problems{kind="network-cut"}[2m]) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} members of cluster {{ $labels.gossip_cluster }} have failed'
          description: >-
            More than a quarter of the members failed within 15 minutes, and were not replaced. The log of each remaining member names them, with the
            evidence.
          runbook_url: docs/observability/ALERTS.md#gossipmemberslost
      - record: cluster_service_status:gossip_service_instances:max
        # If the target has a label `service`, as with a ServiceMonitor, ours is `exported_service`. The copy in `target` keeps the series of a pod
        # behind two Kubernetes services apart. Alerts take the service only from this rule.
        expr: >-
          max by (gossip_cluster, service, status) (
          label_replace(label_replace(gossip_service_instances, "target", "$1", "service", "(.+)"), "service", "$1", "exported_service", "(.+)")
          unless on (gossip_cluster, application, instance) gossip_phase{phase=~"isolated|left"} == 1
          )
      - alert: GossipServiceWithoutInstances
        # A service whose instances have left on purpose causes no alert. ALERTS keeps the alert when the failure is no longer recent.
        expr: >-
          max by (gossip_cluster, service) (cluster_service_status:gossip_service_instances:max{status="up"}) == 0
          and on (gossip_cluster, service) (
          cluster_service_status:gossip_service_instances:max{status="down"} > 0
          or max_over_time(cluster_service_status:gossip_service_instances:max{status="up"}[1h]) > 0 and on (gossip_cluster, service) (
          cluster_service_status:gossip_service_instances:max{status="out-of-service"} > 0
          or max_over_time(cluster_service_status:gossip_service_instances:max{status="up"}[3m]) > 0
          and on (gossip_cluster) increase(gossip_member_events_total{type="failed"}[3m]) > 0
          or ALERTS{alertname="GossipServiceWithoutInstances"}
          ))
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: 'No instance of {{ $labels.service }} in cluster {{ $labels.gossip_cluster }} is UP'
          description: >-
            Its instances have failed, are DOWN or are out of service. /actuator/gossip (management.endpoints.web.exposure.include=gossip) of any
            member gives the reason for each under notCalled.
          runbook_url: docs/observability/ALERTS.md#gossipservicewithoutinstances

  - name: gossip-network
    rules:
      - alert: GossipNetworkCut
        expr: >-
          sum by (gossip_cluster) (gossip_problems{kind="network-cut"}) > 0
          unless on (gossip_cluster) (gossip_zones_unreachable > 0 unless on (gossip_cluster, application, instance) gossip_problems{kind="isolated"} == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            The network of cluster {{ $labels.gossip_cluster }} may be partitioned; ask
            {{- range printf `topk(1, gossip_problems{gossip_cluster=%q, kind="network-cut"})` $labels.gossip_cluster
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          description: >-
            {{ $value }} members report that many others went silent at the same time. Their logs (NETWORK_CUT) name these. Restore the network to
            their hosts, and they return by themselves.
          runbook_url: docs/observability/ALERTS.md#gossipnetworkcut
      - alert: GossipZoneUnreachable
        expr: >-
          max by (gossip_cluster)
          (gossip_zones_unreachable > 0 unless on (gossip_cluster, application, instance) gossip_problems{kind="isolated"} == 1)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            A zone of cluster {{ $labels.gossip_cluster }} is unreachable; ask
            {{- range printf `topk(1, gossip_zones_unreachable{gossip_cluster=%q})` $labels.gossip_cluster
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          description: >-
            The log of that instance names the zone. Restore the network between the zones, and the members return by themselves.
          runbook_url: docs/observability/ALERTS.md#gossipzoneunreachable
      - alert: GossipUdpBlocked
        expr: sum by (gossip_cluster) (gossip_problems{kind="udp-blocked"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            UDP is blocked for
            {{- range printf `topk(5, sum by (member) (gossip_problems{gossip_cluster=%q, kind="udp-blocked"}) > 0)` $labels.gossip_cluster
            | query | sortByLabel "member" }} {{ .Labels.member }}{{ end }}
          description: >-
            These members are alive, but datagrams to or from them do not arrive. The log (UDP_BLOCKED) has the addresses. Allow UDP between them in
            both directions.
          runbook_url: docs/observability/ALERTS.md#gossipudpblocked
      - alert: GossipTcpBlocked
        expr: sum by (gossip_cluster) (gossip_problems{kind="tcp-blocked"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            TCP is blocked from
            {{- range printf `topk(5, sum by (instance) (gossip_problems{gossip_cluster=%q, kind="tcp-blocked"}) > 0)` $labels.gossip_cluster
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }} to
            {{- range printf `topk(5, sum by (member) (gossip_problems{gossip_cluster=%q, kind="tcp-blocked"}) > 0)` $labels.gossip_cluster
            | query | sortByLabel "member" }} {{ .Labels.member }}{{ end }}
          description: >-
            UDP works, but a killed process is noticed later. The log (TCP_BLOCKED) has the addresses. Allow TCP between them.
          runbook_url: docs/observability/ALERTS.md#gossiptcpblocked
      - alert: GossipLargeDatagramsLost
        expr: sum by (gossip_cluster) (gossip_problems{kind="large-datagrams-lost"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The network drops large datagrams, on most paths at
            {{- range printf `topk(1, gossip_paths_narrow{gossip_cluster=%q})` $labels.gossip_cluster
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          description: >-
            {{ $value }} members reach others with small datagrams only. Their logs (LARGE_DATAGRAMS_LOST) name these. Set the MTU of their network
            interfaces to that of the path.
          runbook_url: docs/observability/ALERTS.md#gossiplargedatagramslost
      - alert: GossipServiceMesh
        expr: sum by (gossip_cluster) (gossip_problems{kind="service-mesh"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            A service mesh forwards the gossip port of
            {{- range printf `topk(5, sum by (member) (gossip_problems{gossip_cluster=%q, kind="service-mesh"}) > 0)` $labels.gossip_cluster
            | query | sortByLabel "member" }} {{ .Labels.member }}{{ end }}
          description: >-
            A killed process is noticed after seconds instead of at once. Exclude the gossip port from the mesh, as the log (SERVICE_MESH) says.
          runbook_url: docs/observability/ALERTS.md#gossipservicemesh
      - alert: GossipKeptApart
        expr: sum by (gossip_cluster) (gossip_problems{kind="kept-apart"}) > 0
        for: 5m
        labels:
          severity: info
        annotations:
          summary: '{{ $value }} members stay apart from a process that has their cluster name'
          description: >-
            They met it at a reused address, which their logs (KEPT_APART) name. Give each environment a gossip.cluster-name of its own.
          runbook_url: docs/observability/ALERTS.md#gossipkeptapart

  - name: gossip-detection
    rules:
      - alert: GossipFalseDeaths
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="declared-dead"}) == 1
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.member }} at {{ $labels.instance }} was declared dead although it runs'
          description: >-
            It was not called meanwhile, and has returned by itself. Its log (DECLARED_DEAD) says whether it was paused or its answers were lost.
          runbook_url: docs/observability/ALERTS.md#gossipfalsedeaths
      - alert: GossipProcessPauses
        # The offset waits for a scrape that shows whether the member was declared dead.
        expr: >-
          max by (gossip_cluster, application, instance, member) (gossip_problems{kind="paused"} offset 1m) == 1
          unless on (gossip_cluster, application, instance) max_over_time(gossip_problems{kind="declared-dead"}[2m]) == 1
        labels:
          severity: info
        annotations:
          summary: 'The process of {{ $labels.member }} at {{ $labels.instance }} was paused'
          description: >-
            The pause was at least gossip.swim.pause-warning (2 s). Its log (PAUSED) says how long. It runs again, and needs no restart.
          runbook_url: docs/observability/ALERTS.md#gossipprocesspauses
      - alert: GossipNodeFailed
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="node-failed"}) == 1
        labels:
          severity: warning
        annotations:
          summary: 'An error has stopped the gossip node {{ $labels.member }} at {{ $labels.instance }}'
          description: >-
            It starts again by itself. Its log (NODE_FAILED) names the error. After an OutOfMemoryError, find what has used up the memory.
          runbook_url: docs/observability/ALERTS.md#gossipnodefailed
      - alert: GossipNoSockets
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="no-sockets"}) == 1
        labels:
          severity: warning
        annotations:
          summary: 'The process of {{ $labels.member }} at {{ $labels.instance }} cannot create sockets'
          description: >-
            Its log (NO_SOCKETS) has the error. If it has no free file descriptor, find what keeps files open, or raise its limit.
          runbook_url: docs/observability/ALERTS.md#gossipnosockets
      - alert: GossipFlapping
        # The problem is absent while the member is dead.
        expr: max by (gossip_cluster, member) (max_over_time(gossip_problems{kind="flapping"}[2m])) == 1
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.member }} fails and returns again and again'
          description: >-
            Callers avoid it, and their logs list its failures. Keep it running; it is then called again by itself within 20 minutes.
          runbook_url: docs/observability/ALERTS.md#gossipflapping
      - alert: GossipFalseSuspicions
        expr: >-
          60 * max by (gossip_cluster) (cluster_application_kind:gossip_false_positives:rate10m{kind="suspicion"}) > 1
          unless on (gossip_cluster) cluster:gossip_known_cause:max2m
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Members of cluster {{ $labels.gossip_cluster }} are suspected wrongly, most often
            {{- range printf `topk(1, rate(gossip_refutations_total{gossip_cluster=%q}[10m]))` $labels.gossip_cluster
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          description: >-
            {{ $value | humanize }} suspicions a minute are refuted. Callers avoid a member while it is suspected.
          runbook_url: docs/observability/ALERTS.md#gossipfalsesuspicions
      - alert: GossipLocalHealthDegraded
        expr: >-
          max by (gossip_cluster, application, instance) (gossip_local_health) >= 4
          and on (gossip_cluster, application, instance) gossip_phase{phase="joined"} == 1
          unless on (gossip_cluster) cluster:gossip_known_cause:max2m
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} misses answers that others get'
          description: >-
            Its local health score is {{ $value }}; 0 is healthy, 7 is the worst. It detects failures later than others.
          runbook_url: docs/observability/ALERTS.md#gossiplocalhealthdegraded

  - name: gossip-convergence
    rules:
      - alert: GossipViewsDiverge
        expr: >-
          avg by (gossip_cluster) (gossip_view_agreement >= 0) < 0.8
          unless on (gossip_cluster) cluster:gossip_known_cause:max2m
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The members of cluster {{ $labels.gossip_cluster }} do not have the same view'
          description: >-
            On average, only {{ $value | humanizePercentage }} of the recently heard members have the same view. This is normal only if members change
            all the time.
          runbook_url: docs/observability/ALERTS.md#gossipviewsdiverge
      - alert: GossipConvergenceSlow
        # The meter keeps its value while nothing changes.
        expr: >-
          max by (gossip_cluster) (gossip_convergence_lag_seconds{quantile="0.99"}) > 5
          and on (gossip_cluster) increase(gossip_member_events_total{type="updated"}[3m]) > 0
          unless on (gossip_cluster) cluster:gossip_known_cause:max2m
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Changes spread slowly in cluster {{ $labels.gossip_cluster }}, most slowly those of
            {{- range printf `topk(1, gossip_convergence_lag_seconds{gossip_cluster=%q, quantile="0.99"})` $labels.gossip_cluster
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          description: >-
            They take {{ $value | humanizeDuration }} to reach 99 of 100 members. One or two seconds are normal.
          runbook_url: docs/observability/ALERTS.md#gossipconvergenceslow
      - alert: GossipUpdateNotEverywhere
        expr: >-
          min by (gossip_cluster, application, instance) (gossip_convergence_holding) < 0.9
          unless on (gossip_cluster) cluster:gossip_known_cause:max2m
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Some members lack the last change of {{ $labels.instance }} of {{ $labels.application }}'
          description: >-
            Only {{ $value | humanizePercentage }} of the sampled members have it. The others still use its old status, weight or port.
          runbook_url: docs/observability/ALERTS.md#gossipupdatenoteverywhere
      - alert: GossipBandwidthTooSmall
        expr: >-
          (sum by (gossip_cluster, application, instance) (rate(gossip_rounds_capped_total[5m])) > 1)
          or (sum by (gossip_cluster, application, instance) (increase(gossip_broadcasts_dropped_total[5m])) > 0)
        for: 10m
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} has more news than it may send'
          description: >-
            For ten minutes it has skipped gossip rounds because of gossip.swim.bandwidth, or dropped rumors. Repair brings these changes later.
          runbook_url: docs/observability/ALERTS.md#gossipbandwidthtoosmall

  - name: gossip-security
    rules:
      - alert: GossipSettingsFile
        expr: gossip_settings_file_problems > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} has a problem with its settings file'
          description: >-
            An edit is not used, or settings may be lost when all members stop. The log and the endpoint gossipsettings have the reason.
          runbook_url: docs/observability/ALERTS.md#gossipsettingsfile
      - alert: GossipSettingRefused
        expr: gossip_settings_keys{state="refused"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} refuses the value of a setting'
          description: >-
            It keeps its last good value. The endpoint gossipsettings has the key and the reason: set a valid value, or delete the key.
          runbook_url: docs/observability/ALERTS.md#gossipsettingrefused
      - alert: GossipSettingIgnored
        expr: max by (gossip_cluster, application) (gossip_problems{kind="setting-ignored"}) == 1
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.application }} reads a key from its Environment, which settings do not reach'
          description: >-
            That code has the configured value, whatever is set. The log (SETTING_IGNORED) names the key and the remedies.
          runbook_url: docs/observability/ALERTS.md#gossipsettingignored
      - alert: GossipRevocationStale
        expr: gossip_revocation_stale > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} has a stale revocation list'
          description: >-
            It may call members that are revoked, or refuse traffic itself. Check the issuer, the member that signs the list, and the clocks.
          runbook_url: docs/observability/ALERTS.md#gossiprevocationstale
      - alert: GossipRevocationFails
        expr: increase(gossip_revocation_failures_total[2m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} cannot use its revocation {{ $labels.part }}'
          description: >-
            The source or the file has failed for five minutes; the log has the error. New revocations may be missed, or lost at a restart.
          runbook_url: docs/observability/ALERTS.md#gossiprevocationfails
      - alert: GossipKeysRefused
        expr: >-
          sum by (gossip_cluster, reason) (increase(gossip_refused_total{reason=~"unknown-key|no-keys|plain|handshake|tls"}[2m])) > 0
          unless on (gossip_cluster) max_over_time(gossip_problems{kind="not-joined"}[2m]) == 1
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: >-
            Keys or certificates differ in cluster {{ $labels.gossip_cluster }}; ask
            {{- range printf `topk(1, rate(gossip_refused_total{reason=%q, gossip_cluster=%q}[2m]))` $labels.reason $labels.gossip_cluster
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          description: >-
            {{ $value | humanize }} refusals within two minutes, reason {{ $labels.reason }}. The log of that instance has the source. Give both ends
            the same keys, or certificates that both trust.
          runbook_url: docs/observability/ALERTS.md#gossipkeysrefused
      - alert: GossipForged
        expr: >-
          sum by (gossip_cluster, application, instance, reason)
          (increase(gossip_refused_total{reason=~"forged|replayed|unsigned|accuser"}[10m])) > 10
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} refuses packets that are not genuine'
          description: >-
            {{ $value | humanize }} refusals within ten minutes, reason {{ $labels.reason }}. Its log has the source.
          runbook_url: docs/observability/ALERTS.md#gossipforged
      - alert: GossipFlooded
        expr: >-
          sum by (gossip_cluster, application, instance)
          (rate(gossip_refused_total{reason=~"address|rate|malformed|unchecked"}[5m])) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} refuses {{ $value | humanize }} packets a second'
          description: >-
            A process that is not a member sends to the gossip port, or a source sends more than a member would. The log has the source.
          runbook_url: docs/observability/ALERTS.md#gossipflooded

  - name: gossip-application
    rules:
      - alert: GossipServiceFails
        # A caller that makes no further call reports this for a minute.
        expr: sum by (gossip_cluster, member) (gossip_problems{kind="service-fails"}) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'All calls to {{ $labels.member }} fail at {{ $value }} caller(s)'
          description: >-
            /actuator/gossiptraffic (management.endpoints.web.exposure.include=gossiptraffic) of a caller has the last failed calls, and so has its log.
          runbook_url: docs/observability/ALERTS.md#gossipservicefails
      - alert: GossipRequestsFail
        # Spring Boot's meter has no cluster; gossip_phase of the same process gives it one.
        expr: >-
          (sum by (gossip_cluster, application) (
          group by (gossip_cluster, application, instance) (gossip_phase) * on (application, instance) group_left
          sum by (application, instance) (increase(http_server_requests_seconds_count{uri!~"/actuator.*", outcome="SERVER_ERROR"}[3m]))
          ) >= 5)
          / sum by (gossip_cluster, application) (
          group by (gossip_cluster, application, instance) (gossip_phase) * on (application, instance) group_left
          sum by (application, instance) (increase(http_server_requests_seconds_count{uri!~"/actuator.*"}[3m]))
          ) > 0.1
          unless on (gossip_cluster, application) label_replace(ALERTS{alertname="GossipServiceFails", alertstate="firing"}, "application", "$1", "member", "(.+)")
        for: 4m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.application }} answers {{ $value | humanizePercentage }} of its requests with a server error'
          description: >-
            Its log has the cause, and http_server_requests_seconds_count the paths and instances. Look for what its instances share, such as a
            database or a new version.
          runbook_url: docs/observability/ALERTS.md#gossiprequestsfail
      - alert: GossipCalledServiceMissing
        # A caller that makes no further call reports this for a minute.
        expr: sum by (gossip_cluster, member) (gossip_problems{kind="no-instance"}) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value }} caller(s) find no instance of {{ $labels.member }}'
          description: >-
            Calls to this service fail at once. Start an instance, or check the name in the URL of the caller.
          runbook_url: docs/observability/ALERTS.md#gossipcalledservicemissing
      - alert: GossipShareUnmet
        # A caller that makes no further call reports this for a minute.
        expr: sum by (gossip_cluster, member) (gossip_problems{kind="share-unmet"}) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'A version of {{ $labels.member }} has a share but no working instance'
          description: >-
            Other versions get its calls. The log of a caller (SHARE_UNMET) names the version. Mend it, or withdraw its share.
          runbook_url: docs/observability/ALERTS.md#gossipshareunmet
      - alert: GossipCallsFail
        # A caller that makes no further call reports its last failure for up to 92 s.
        expr: sum by (gossip_cluster, member) (gossip_problems{kind="calls-fail"}) > 0
        for: 100s
        labels:
          severity: warning
        annotations:
          summary: >-
            Calls to {{ $labels.member }} fail, though its process is alive; ask
            {{- range printf `topk(1, gossip_problems{gossip_cluster=%q, kind="calls-fail", member=%q})` $labels.gossip_cluster $labels.member
            | query | sortByLabel "instance" }} {{ .Labels.instance }}{{ end }}
          description: >-
            The log of that caller has the error, and the log of {{ $labels.member }} its cause. It is called again as soon as it answers.
          runbook_url: docs/observability/ALERTS.md#gossipcallsfail
      - alert: GossipNotReady
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="not-ready"}) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.member }} at {{ $labels.instance }} does not become ready'
          description: >-
            It is still STARTING and gets no calls. Its log (NOT_READY) says what the start waits for.
          runbook_url: docs/observability/ALERTS.md#gossipnotready
      - alert: GossipInstancesDown
        expr: >-
          max by (gossip_cluster, service) (cluster_service_status:gossip_service_instances:max{status="down"}) > 0
          unless max by (gossip_cluster, service) (cluster_service_status:gossip_service_instances:max{status="up"}) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value }} instance(s) of {{ $labels.service }} in cluster {{ $labels.gossip_cluster }} are DOWN'
          description: >-
            They get no calls. /actuator/gossip (management.endpoints.web.exposure.include=gossip) of any member names them under notCalled, and says
            who has set the status.
          runbook_url: docs/observability/ALERTS.md#gossipinstancesdown
      - alert: GossipListenerBlocked
        expr: max by (gossip_cluster, application, instance, member) (gossip_problems{kind="listener-blocked"}) == 1
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: 'A listener of {{ $labels.member }} at {{ $labels.instance }} does not return'
          description: >-
            Further events wait for it. The log (LISTENER_BLOCKED) names its method. Let it return, and do slow work on another thread.
          runbook_url: docs/observability/ALERTS.md#gossiplistenerblocked
      - alert: GossipEventsDropped
        expr: >-
          sum by (gossip_cluster, application, instance) (increase(gossip_events_dropped_total[10m])) > 0
          unless on (gossip_cluster, application, instance) max_over_time(gossip_problems{kind="listener-blocked"}[11m]) == 1
        labels:
          severity: warning
        annotations:
          summary: 'A listener of {{ $labels.instance }} of {{ $labels.application }} is too slow for its events'
          description: >-
            {{ $value | humanize }} events were dropped within ten minutes and replaced by a GossipResyncEvent.
          runbook_url: docs/observability/ALERTS.md#gossipeventsdropped
      - alert: GossipListenersFail
        expr: >-
          sum by (gossip_cluster, application, instance) (increase(gossip_listeners_failed_total[15m]))
          + sum by (gossip_cluster, application, instance) (increase(gossip_events_dispatch_seconds_count{outcome="failure"}[15m])) > 0
          or sum by (gossip_cluster, application, instance) (increase(gossip_cluster_messages_total{event="listener-failed"}[15m])) > 0
        labels:
          severity: info
        annotations:
          summary: 'A listener of {{ $labels.instance }} of {{ $labels.application }} throws exceptions'
          description: >-
            {{ $value | humanize }} exceptions within 15 minutes. The log has the stack trace. Other listeners of the same event may not have been
            called.
          runbook_url: docs/observability/ALERTS.md#gossiplistenersfail
      - alert: GossipMessagesMissed
        expr: sum by (gossip_cluster, application, instance) (increase(gossip_cluster_messages_total{event=~"missed|unreadable"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} has missed messages'
          description: >-
            Its log says why. Data that it keeps up to date by messages is stale, unless it loads the data again on a MessagesMissedEvent.
          runbook_url: docs/observability/ALERTS.md#gossipmessagesmissed
      - alert: GossipMessagesRefused
        expr: max by (gossip_cluster, application, instance) (gossip_problems{kind="messages-refused"}) == 1
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} could not publish a message'
          description: >-
            No listener has got it. The log (MESSAGES_REFUSED) names the message and the limit that it has met.
          runbook_url: docs/observability/ALERTS.md#gossipmessagesrefused
      - alert: GossipEngineFault
        expr: increase(gossip_engine_faults_total[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: 'The gossip node of {{ $labels.instance }} of {{ $labels.application }} has a bug'
          description: >-
            Its state machine threw an exception. The node goes on. Please report the stack trace in the log.
          runbook_url: docs/observability/ALERTS.md#gossipenginefault
