# Alerts for clusters and single nodes. docs/guides/alerts.md has a runbook for each.
# Each cluster is a scrape job of its own whose name begins with "gitaly"; see prometheus.yml.
# CHANGE-ME: the URL where you host these docs.
groups:
  - name: gitaly
    rules:
      # Page: needs action now.
      - alert: GitalyNodeDown
        expr: up{job=~"gitaly.*"} == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} is down"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalynodedown

      - alert: GitalyNoOwners
        expr: max by (job) (gitaly_cluster_ring_nodes) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "No node of {{ $labels.job }} owns repositories"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalynoowners

      - alert: GitalyStoreUnreachable
        expr: gitaly_storage_answers == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} cannot reach the object store"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalystoreunreachable

      - alert: GitalyPushesFail
        expr: |
          sum by (job) (
              increase(gitaly_storage_commits_total{outcome!="won"}[5m])
            or
              increase(gitaly_cluster_http_requests_total{route="git-receive-pack",status=~"5.."}[5m])
            or
              increase(grpc_server_handled_total{grpc_method=~"PostReceivePack|SSHReceivePack",grpc_code=~"Internal|Unavailable|Unknown|DataLoss"}[5m])
          ) > 2
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value | humanize }} pushes to {{ $labels.job }} failed in 5 minutes with server errors"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalypushesfail

      - alert: GitalyDiskNearlyFull
        expr: gitaly_disk_room_bytes < 0.05 * gitaly_disk_size_bytes or gitaly_disk_room_bytes < 2 * 1024 ^ 3
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "The disk for {{ $labels.disk }} on {{ $labels.instance }} has only {{ $value | humanize1024 }}B free"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalydisknearlyfull

      # Ticket: can wait for working hours.
      - alert: GitalyNodeNotReady
        expr: gitaly_ready == 0
        for: 20m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} runs, but has not been ready for 20 minutes"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalynodenotready

      - alert: GitalyNodesFlap
        expr: max by (job) (sum by (job, instance) (increase(gitaly_cluster_gossip_events_total{type="failed"}[30m]))) > 3
        labels: { severity: ticket }
        annotations:
          summary: "Nodes of {{ $labels.job }} failed {{ $value | humanize }} times in half an hour"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalynodesflap

      - alert: GitalyMembershipProblem
        expr: gitaly_cluster_membership_problems > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} cannot join, reach a peer or be reached, or its ring settings differ"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalymembershipproblem

      - alert: GitalyRingsDiffer
        expr: max by (job) (gitaly_cluster_ring_fingerprint) != min by (job) (gitaly_cluster_ring_fingerprint)
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "The nodes of {{ $labels.job }} disagree on repository ownership"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalyringsdiffer

      - alert: GitalyDatabaseUnavailable
        expr: |
          min by (job, instance) (dblb_primaries) == 0
            or
          (
            sum by (job, instance) (dblb_connections{role="primary"}) == 0
              and
            sum by (job, instance) (increase(dblb_errors_total{class="connect_failed"}[5m])) > 5
          )
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} has no primary database server"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalydatabaseunavailable

      - alert: GitalyReplicasOut
        expr: max by (job) (dblb_replicas{state="out"}) > 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} database replicas of {{ $labels.job }} serve no reads"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalyreplicasout

      - alert: GitalyCollectionStopped
        expr: gitaly_storage_collection_age_seconds > 3 * 86400
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} has not run garbage collection for {{ $value | humanizeDuration }}"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalycollectionstopped

      - alert: GitalyCompactionFails
        expr: |
          sum by (job) (increase(gitaly_maintenance_compactions_total{outcome="failed"}[6h])) > 5
            unless
          sum by (job) (increase(gitaly_maintenance_compactions_total{outcome="done"}[6h])) > 0
        labels: { severity: ticket }
        annotations:
          summary: "No repository of {{ $labels.job }} could be compacted in 6 hours"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalycompactionfails

      - alert: GitalyClientsLimited
        expr: |
          sum by (job) (rate(gitaly_requests_dropped_total[5m]) or rate(gitaly_pack_objects_dropped_total[5m])) > 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.job }} rejects {{ $value | humanize }} requests per second because of limits"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalyclientslimited

      - alert: GitalyCertificateEnds
        expr: (gitaly_tls_certificate_end_seconds > 0) - time() < 14 * 86400
        labels: { severity: ticket }
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalycertificateends

      - alert: GitalyHooksUndelivered
        expr: gitaly_hook_outbox_oldest_age_seconds > 900
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} has failed to deliver a post-receive notification for {{ $value | humanizeDuration }}"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalyhooksundelivered

      - alert: GitalyTaskFails
        expr: increase(gitaly_task_failures_total[3h]) >= 2 unless changes(gitaly_task_last_success_timestamp_seconds[3h]) > 0
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "The task {{ $labels.task }} on {{ $labels.instance }} of {{ $labels.job }} keeps failing"
          runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalytaskfails
