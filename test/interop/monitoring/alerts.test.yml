# For `promtool test rules`. Each case has one alert that fires, and beside it what looks similar and is in order.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: a node that does not answer, and another program's
    interval: 1m
    input_series:
      - { series: 'up{job="gitaly-eu",instance="a"}', values: "1 1 0x20" }
      - { series: 'up{job="gitaly-eu",instance="b"}', values: "1x22" }
      - { series: 'up{job="shop",instance="c"}', values: "0x22" }
    alert_rule_test:
      - { eval_time: 3m, alertname: GitalyNodeDown, exp_alerts: [] }
      - eval_time: 5m
        alertname: GitalyNodeDown
        exp_alerts:
          - exp_labels: { job: gitaly-eu, instance: a, severity: page }
            exp_annotations:
              summary: a of gitaly-eu is down
              runbook_url: https://CHANGE-ME/docs/guides/alerts.md#gitalynodedown

  - name: a cluster without owners, and one in which a single node sees none
    interval: 1m
    input_series:
      - { series: 'gitaly_cluster_ring_nodes{job="gitaly-eu",instance="a"}', values: "0x10" }
      - { series: 'gitaly_cluster_ring_nodes{job="gitaly-us",instance="a"}', values: "0x10" }
      - { series: 'gitaly_cluster_ring_nodes{job="gitaly-us",instance="b"}', values: "1x10" }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="GitalyNoOwners",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{ labels: '{job="gitaly-eu"}', value: 1 }]

  - name: a membership problem that stays, and one during a restart
    interval: 1m
    input_series:
      - { series: 'gitaly_cluster_membership_problems{job="gitaly",instance="a"}', values: "0 2x10" }
      - { series: 'gitaly_cluster_membership_problems{job="gitaly",instance="b"}', values: "0 1 0x10" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="GitalyMembershipProblem",alertstate="firing"})
        eval_time: 8m
        exp_samples: [{ labels: '{instance="a"}', value: 1 }]

  - name: a store that is silent, and one that failed once
    interval: 1m
    input_series:
      - { series: 'gitaly_storage_answers{job="gitaly",instance="a"}', values: "1 0x10" }
      - { series: 'gitaly_storage_answers{job="gitaly",instance="b"}', values: "1 0 1x10" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="GitalyStoreUnreachable",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{ labels: '{instance="a"}', value: 1 }]

  - name: pushes that fail over HTTP, over gRPC and at the store; refused and redirected ones are no failures
    interval: 1m
    input_series:
      - { series: 'gitaly_storage_commits_total{job="store",outcome="failed"}', values: "0+1x20" }
      - { series: 'gitaly_cluster_http_requests_total{job="http",route="git-receive-pack",status="500"}', values: "0+1x20" }
      - { series: 'grpc_server_handled_total{job="grpc",grpc_method="SSHReceivePack",grpc_code="Internal"}', values: "0+1x20" }
      - { series: 'gitaly_storage_commits_total{job="fine",outcome="won"}', values: "0+9x20" }
      - { series: 'gitaly_cluster_http_requests_total{job="fine",route="git-receive-pack",status="403"}', values: "0+9x20" }
      - { series: 'gitaly_cluster_http_requests_total{job="fine",route="git-upload-pack",status="500"}', values: "0+9x20" }
      - { series: 'grpc_server_handled_total{job="fine",grpc_method="PostReceivePack",grpc_code="PermissionDenied"}', values: "0+9x20" }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="GitalyPushesFail",alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{job="store"}', value: 1 }
          - { labels: '{job="http"}', value: 1 }
          - { labels: '{job="grpc"}', value: 1 }

  - name: disks with little room, in bytes or as a share
    interval: 1m
    input_series:
      - { series: 'gitaly_disk_room_bytes{disk="share"}', values: "40000000000x10" }
      - { series: 'gitaly_disk_size_bytes{disk="share"}', values: "1000000000000x10" }
      - { series: 'gitaly_disk_room_bytes{disk="bytes"}', values: "2000000000x10" }
      - { series: 'gitaly_disk_size_bytes{disk="bytes"}', values: "10000000000x10" }
      - { series: 'gitaly_disk_room_bytes{disk="fine"}', values: "3000000000x10" }
      - { series: 'gitaly_disk_size_bytes{disk="fine"}', values: "10000000000x10" }
    promql_expr_test:
      - expr: count by (disk) (ALERTS{alertname="GitalyDiskNearlyFull",alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - { labels: '{disk="share"}', value: 1 }
          - { labels: '{disk="bytes"}', value: 1 }

  - name: a node that does not get ready, and one that warms up
    interval: 1m
    input_series:
      - { series: 'gitaly_ready{instance="a"}', values: "0x40" }
      - { series: 'gitaly_ready{instance="b"}', values: "0x10 1x30" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="GitalyNodeNotReady",alertstate="firing"})
        eval_time: 25m
        exp_samples: [{ labels: '{instance="a"}', value: 1 }]

  - name: nodes that are lost again and again, and a single loss that all nodes count
    interval: 1m
    input_series:
      - { series: 'gitaly_cluster_gossip_events_total{job="flaps",instance="a",type="failed"}', values: "0 1 2 3 4 5 6x40" }
      - { series: 'gitaly_cluster_gossip_events_total{job="fine",instance="a",type="failed"}', values: "0 1x40" }
      - { series: 'gitaly_cluster_gossip_events_total{job="fine",instance="b",type="failed"}', values: "0 1x40" }
      - { series: 'gitaly_cluster_gossip_events_total{job="fine",instance="a",type="left"}', values: "0+1x40" }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="GitalyNodesFlap",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="flaps"}', value: 1 }]

  - name: rings that differ within a cluster, and those of two clusters
    interval: 1m
    input_series:
      - { series: 'gitaly_cluster_ring_fingerprint{job="split",instance="a"}', values: "280375465082881x20" }
      - { series: 'gitaly_cluster_ring_fingerprint{job="split",instance="b"}', values: "280375465082882x20" }
      - { series: 'gitaly_cluster_ring_fingerprint{job="fine",instance="a"}', values: "5x20" }
      - { series: 'gitaly_cluster_ring_fingerprint{job="fine",instance="b"}', values: "5x20" }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="GitalyRingsDiffer",alertstate="firing"})
        eval_time: 15m
        exp_samples: [{ labels: '{job="split"}', value: 1 }]

  - name: a database without a primary, one that takes no connections, and an idle one with a broken replica
    interval: 1m
    input_series:
      - { series: 'dblb_primaries{job="gitaly",instance="none"}', values: "0x20" }
      - { series: 'dblb_primaries{job="gitaly",instance="silent"}', values: "1x20" }
      - { series: 'dblb_connections{job="gitaly",instance="silent",role="primary",state="idle"}', values: "0x20" }
      - { series: 'dblb_errors_total{job="gitaly",instance="silent",class="connect_failed"}', values: "0+60x20" }
      - { series: 'dblb_primaries{job="gitaly",instance="fine"}', values: "1x20" }
      - { series: 'dblb_connections{job="gitaly",instance="fine",role="primary",state="idle"}', values: "1x20" }
      - { series: 'dblb_errors_total{job="gitaly",instance="fine",class="connect_failed"}', values: "0+60x20" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="GitalyDatabaseUnavailable",alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{instance="none"}', value: 1 }
          - { labels: '{instance="silent"}', value: 1 }

  - name: a replica that serves no reads
    interval: 1m
    input_series:
      - { series: 'dblb_replicas{job="lags",state="out"}', values: "1x30" }
      - { series: 'dblb_replicas{job="fine",state="out"}', values: "0 1 1 0x30" }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="GitalyReplicasOut",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{ labels: '{job="lags"}', value: 1 }]

  - name: a search for garbage that does not end
    interval: 1m
    input_series:
      - { series: 'gitaly_storage_collection_age_seconds{instance="a"}', values: "270000x5" }
      - { series: 'gitaly_storage_collection_age_seconds{instance="b"}', values: "90000x5" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="GitalyCollectionStopped",alertstate="firing"})
        eval_time: 2m
        exp_samples: [{ labels: '{instance="a"}', value: 1 }]

  - name: compactions of which none succeeds, and a few failures among many
    interval: 1m
    input_series:
      - { series: 'gitaly_maintenance_compactions_total{job="stuck",kind="merge",outcome="failed"}', values: "0+1x60" }
      - { series: 'gitaly_maintenance_compactions_total{job="fine",kind="merge",outcome="failed"}', values: "0+1x60" }
      - { series: 'gitaly_maintenance_compactions_total{job="fine",kind="repack",outcome="done"}', values: "0+1x60" }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="GitalyCompactionFails",alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: '{job="stuck"}', value: 1 }]

  - name: clients that meet a limit all the time, and one that met it for a moment
    interval: 1m
    input_series:
      - { series: 'gitaly_requests_dropped_total{job="calls",reason="max_size"}', values: "0+60x30" }
      - { series: 'gitaly_pack_objects_dropped_total{job="fetches",reason="max_time"}', values: "0+60x30" }
      - { series: 'gitaly_requests_dropped_total{job="fine",reason="max_size"}', values: "0 60x30" }
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="GitalyClientsLimited",alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{job="calls"}', value: 1 }
          - { labels: '{job="fetches"}', value: 1 }

  - name: a certificate that ends in a week, one that ends in a month, and a node without any
    interval: 1m
    input_series:
      - { series: 'gitaly_tls_certificate_end_seconds{instance="week"}', values: "604800x5" }
      - { series: 'gitaly_tls_certificate_end_seconds{instance="month"}', values: "2592000x5" }
      - { series: 'gitaly_tls_certificate_end_seconds{instance="none"}', values: "0x5" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="GitalyCertificateEnds",alertstate="firing"})
        eval_time: 2m
        exp_samples: [{ labels: '{instance="week"}', value: 1 }]

  - name: a notification that stays undelivered, and one that a retry delivers
    interval: 1m
    input_series:
      - { series: 'gitaly_hook_outbox_oldest_age_seconds{job="gitaly",instance="a"}', values: "0+60x30" }
      - { series: 'gitaly_hook_outbox_oldest_age_seconds{job="gitaly",instance="b"}', values: "0+60x17 0x12" }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="GitalyHooksUndelivered",alertstate="firing"})
        eval_time: 22m
        exp_samples: [{ labels: '{instance="a"}', value: 1 }]

  - name: a task that keeps failing, one that also succeeds, and one that failed once
    interval: 1m
    input_series:
      - { series: 'gitaly_task_failures_total{job="gitaly",instance="a",task="broken"}', values: "0+1x60" }
      - { series: 'gitaly_task_last_success_timestamp_seconds{job="gitaly",instance="a",task="broken"}', values: "0x60" }
      - { series: 'gitaly_task_failures_total{job="gitaly",instance="a",task="flaky"}', values: "0+1x60" }
      - { series: 'gitaly_task_last_success_timestamp_seconds{job="gitaly",instance="a",task="flaky"}', values: "0+60x60" }
      - { series: 'gitaly_task_failures_total{job="gitaly",instance="a",task="once"}', values: "0 1x59" }
      - { series: 'gitaly_task_last_success_timestamp_seconds{job="gitaly",instance="a",task="once"}', values: "0x60" }
    promql_expr_test:
      - expr: count by (task) (ALERTS{alertname="GitalyTaskFails",alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: '{task="broken"}', value: 1 }]
