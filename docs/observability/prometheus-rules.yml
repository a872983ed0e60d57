# Recording and alert rules for the meters of a gossip node, see METERS.md. For Prometheus 2.31 and later.
#
# They group by `gossip_cluster` (gossip.cluster-name, a tag of each meter), by `application` (management.metrics.tags.application) and by
# `instance`, a label of Prometheus. A meter without a value is NaN, which causes no alert. The runbook_url of an alert says what to do.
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

  - name: gossip-membership
    rules:
      - alert: GossipIsolated
        expr: max by (gossip_cluster, application, instance) (gossip_phase{phase="isolated"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} is isolated from the cluster'
          description: >-
            It hears no other member, or suspects most of them, and keeps its last view. Check its host and the gossip port (UDP and TCP). If many
            instances have this alert, a network is cut.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipisolated
      - alert: GossipNotJoined
        expr: max by (gossip_cluster, application, instance) (gossip_phase{phase="joining"}) == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} cannot join the cluster'
          description: >-
            None of its seeds has accepted it for two minutes. Its log and /actuator/gossip give the reason for each seed.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipnotjoined
      - alert: GossipNameConflict
        expr: max by (gossip_cluster, application, instance) (gossip_phase{phase="conflict"}) == 1
        labels:
          severity: critical
        annotations:
          summary: 'Another process has the node id of {{ $labels.instance }} of {{ $labels.application }}'
          description: >-
            This instance takes no part in the cluster and is not called. Its log has the address of the other process. Stop one of them, or give
            each an id of its own.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipnameconflict
      - alert: GossipNoSeedReachable
        expr: >-
          sum by (gossip_cluster, application, instance) (gossip_seeds{state="reachable"}) == 0
          and sum by (gossip_cluster, application, instance) (gossip_seeds{state="unreachable"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'No seed of {{ $labels.instance }} of {{ $labels.application }} answers'
          description: >-
            The cluster still works, but new instances cannot join through these seeds. Check whether gossip.seeds names members that run.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipnoseedreachable
      - alert: GossipMembersSuspectForLong
        expr: >-
          max by (gossip_cluster, application, instance) (gossip_members{state="suspect"}) > 0
          unless max by (gossip_cluster, application, instance) (gossip_zones_unreachable) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} has suspected members for minutes'
          description: >-
            A suspicion normally ends within a minute. /actuator/gossip?state=suspect lists the members and their accusers. Check the hosts of
            these members.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipmemberssuspectforlong
      - alert: GossipZoneUnreachable
        expr: max by (gossip_cluster, application, instance) (gossip_zones_unreachable) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} cannot reach {{ $value }} zone(s)'
          description: >-
            The members there are kept as suspects for gossip.swim.partition-hold (5 min). Those that are still silent are then declared dead.
            Check the network between the zones.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipzoneunreachable
      - alert: GossipMembersLost
        expr: >-
          max by (gossip_cluster, application, instance) (gossip_members{state="alive"})
          < 0.75 * max by (gossip_cluster, application, instance) (max_over_time(gossip_members{state="alive"}[15m]))
          and max by (gossip_cluster, application, instance) (max_over_time(gossip_members{state="alive"}[15m])) >= 8
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} sees a quarter fewer members than before'
          description: >-
            {{ $value }} members are alive. /actuator/gossipevents?type=LEFT,FAILED shows whether the others were stopped on purpose or failed.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipmemberslost
      - alert: GossipServiceWithoutInstances
        expr: >-
          max by (gossip_cluster, service) (
          gossip_service_instances{status="up"}
          unless on (gossip_cluster, application, instance) gossip_phase{phase=~"isolated|left"} == 1
          ) == 0
          and max by (gossip_cluster, service) (max_over_time(gossip_service_instances{status="up"}[1h])) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'No instance of {{ $labels.service }} in cluster {{ $labels.gossip_cluster }} is UP'
          description: >-
            There was one within the last hour. Its instances are gone, not ready, or out of service. If that is on purpose, the alert ends within
            an hour.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipservicewithoutinstances

  - name: gossip-detection
    rules:
      - alert: GossipFalseDeaths
        expr: increase(gossip_false_positives_total{kind="death"}[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} took living members for dead'
          description: >-
            {{ $value | humanize }} came back as the same process within 15 minutes. Meanwhile they were not called. Look for paused processes and
            for a cut network.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipfalsedeaths
      - alert: GossipFalseSuspicions
        expr: 60 * cluster_application_kind:gossip_false_positives:rate10m{kind="suspicion"} > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'More than one wrong suspicion a minute among members seen by {{ $labels.application }}'
          description: >-
            {{ $value | humanize }} a minute are refuted. No member was removed, but the network loses packets, or hosts do not run all the time.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipfalsesuspicions
      - alert: GossipLocalHealthDegraded
        expr: max by (gossip_cluster, application, instance) (gossip_local_health) >= 4
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} misses answers that others get'
          description: >-
            Its local health score is {{ $value }}; 0 is healthy, 7 is the worst. Check its host: CPU, garbage collection, network. It detects
            failures later than others.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossiplocalhealthdegraded
      - alert: GossipProcessPauses
        expr: increase(gossip_pauses_total[15m]) > 3
        labels:
          severity: info
        annotations:
          summary: 'The process of {{ $labels.instance }} of {{ $labels.application }} pauses again and again'
          description: >-
            {{ $value | humanize }} pauses within 15 minutes. Look for garbage collection, swapping, CPU limits, or a suspended virtual machine.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipprocesspauses
      - alert: GossipLargeDatagramsLost
        expr: max by (gossip_cluster, application, instance) (gossip_paths_narrow) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Large datagrams of {{ $labels.instance }} of {{ $labels.application }} do not arrive'
          description: >-
            {{ $value }} members get small datagrams only. Lower gossip.transport.max-packet-size on all members, or correct the MTU of the
            network.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossiplargedatagramslost

  - name: gossip-convergence
    rules:
      - alert: GossipViewsDiverge
        expr: cluster_application:gossip_view_agreement:avg < 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Members seen by {{ $labels.application }} do not have the same view'
          description: >-
            On average, only {{ $value | humanizePercentage }} of the recently heard members have the same view. This is normal only if members
            change all the time.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipviewsdiverge
      - alert: GossipConvergenceSlow
        expr: max by (gossip_cluster, application, instance) (gossip_convergence_lag_seconds{quantile="0.99"}) > 5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Changes of {{ $labels.instance }} of {{ $labels.application }} take {{ $value | humanizeDuration }} to reach the other members'
          description: >-
            One or two seconds are normal. There are too many changes at once, the bandwidth is too small, or packets are lost.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipconvergenceslow
      - alert: GossipUpdateNotEverywhere
        expr: min by (gossip_cluster, application, instance) (gossip_convergence_holding) < 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Only {{ $value | humanizePercentage }} of the sampled members have the last change of {{ $labels.instance }} of {{ $labels.application }}'
          description: >-
            The others still use its old status, weight or port. It changes its state too often, or its packets are lost or refused.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipupdatenoteverywhere
      - alert: GossipBandwidthTooSmall
        expr: >-
          sum by (gossip_cluster, application, instance) (rate(gossip_rounds_capped_total[10m])) > 1
          or sum by (gossip_cluster, application, instance) (increase(gossip_broadcasts_dropped_total[10m])) > 0
        for: 10m
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} has more news than it may send'
          description: >-
            It skips gossip rounds because of gossip.swim.bandwidth, or drops rumors. This is normal right after many instances have started.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipbandwidthtoosmall

  - name: gossip-security
    rules:
      - alert: GossipKeysRefused
        expr: >-
          sum by (gossip_cluster, application, instance, reason)
          (increase(gossip_refused_total{reason=~"unknown-key|no-keys|plain|handshake|tls"}[10m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} and others do not have the same keys or certificates'
          description: >-
            {{ $value | humanize }} refusals within ten minutes, reason {{ $labels.reason }}. /actuator/gossip lists the sources under
            security.offenders.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipkeysrefused
      - alert: GossipForged
        expr: >-
          sum by (gossip_cluster, application, instance, reason)
          (increase(gossip_refused_total{reason=~"forged|replayed|unsigned|accuser"}[10m])) > 10
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }} of {{ $labels.application }} refuses packets that are not genuine'
          description: >-
            {{ $value | humanize }} refusals within ten minutes, reason {{ $labels.reason }}. A member has wrong settings, or this is an attack.
            /actuator/gossip lists the sources.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipforged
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
            A process that is not a member sends to the gossip port, or a source sends more than a member would. /actuator/gossip lists the
            sources.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipflooded

  - name: gossip-application
    rules:
      - alert: GossipEventsDropped
        expr: increase(gossip_events_dropped_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: 'A listener of {{ $labels.instance }} of {{ $labels.application }} is too slow for its events'
          description: >-
            {{ $value | humanize }} events were dropped within ten minutes and replaced by a GossipResyncEvent. Mark slow listeners @Async.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipeventsdropped
      - alert: GossipListenersFail
        expr: >-
          sum by (gossip_cluster, application, instance) (increase(gossip_listeners_failed_total[15m]))
          + sum by (gossip_cluster, application, instance) (increase(gossip_events_dispatch_seconds_count{outcome="failure"}[15m])) > 0
        labels:
          severity: info
        annotations:
          summary: 'A listener of {{ $labels.instance }} of {{ $labels.application }} throws exceptions'
          description: >-
            {{ $value | humanize }} exceptions within 15 minutes. The log has the stack trace. Other listeners of the same event may not have been
            called.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossiplistenersfail
      - alert: GossipEngineFault
        expr: increase(gossip_engine_faults_total[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: 'The gossip node of {{ $labels.instance }} of {{ $labels.application }} has a bug'
          description: >-
            Its state machine threw an exception. The node goes on. Please report the stack trace in the log.
          runbook_url: https://gossip.io/docs/observability/ALERTS.md#gossipenginefault
