/** The configuration keys that nodes do not compare, by reason. A new key belongs here, or among the cases of access-settings.test.ts. */
export const uncomparedKeys = [
  // Each host has its own names, addresses and files.
  `node_name data_dir listen_addr tls_listen_addr socket_path http_addr https_addr prometheus_listen_addr advertise_host advertise_http
  advertise_grpc_port advertise_http_port advertise_gossip_port ready_file insecure tls.certificate_path tls.key_path tls.key storage
  cluster.enabled cluster.join_addrs cluster.gossip_addr cluster.gossip_port cluster.zone cache.dir git.bin_path`,
  // Each host has its own capacity.
  `processes storage.compactions cluster.weight cluster.adapt_weight cluster.warm_up_timeout cluster.warm_up_max_bytes
  cluster.warm_up_rate cluster.warm_up_parallel cluster.hot_reads cluster.hot_replicas cache.max_bytes cache.min_free_bytes
  cache.max_answer_bytes git.max_processes git.max_process_wait git.max_process_bytes cgroups.mountpoint cgroups.hierarchy_root
  cgroups.memory_bytes cgroups.cpu_shares cgroups.cpu_quota_us cgroups.repositories.count cgroups.repositories.max_cgroups_per_repo
  cgroups.repositories.memory_bytes cgroups.repositories.cpu_shares cgroups.repositories.cpu_quota_us`,
  // Joining, gossip or the peer monitor finds a harmful difference.
  `tls.ca_path storage.max_record_format cluster.replicas cluster.hash_seed cluster.storage_name cluster.label object_storage.url
  database.url`,
  // These decide how, when or where a request is served, but not whether.
  `http.public_url
  drain_linger graceful_restart_timeout storage.retention storage.epoch_interval storage.pending_timeout storage.gc_interval
  storage.full_pass_interval storage.read_leases cluster.gossip_preset cluster.suspicion_multiplier cluster.suspicion_max_multiplier
  cluster.probe_interval cluster.probe_timeout object_storage.public_url database.replicas database.pool_size database.connect_timeout
  database.statement_timeout database.idle_timeout database.max_lifetime database.application_name database.read_only_replicas
  database.replica_choice database.max_outstanding_per_replica database.max_queued_per_server database.prepare_after
  database.max_prepared database.replica_check_interval database.probe_timeout database.max_replication_lag_time
  database.max_replication_difference database.checks_down database.checks_up database.slow_start database.outlier_factor
  database.outlier_min database.outlier_ejection database.primary_attempts database.primary_backoff database.primary_deadline
  database.overload.fallback_share database.overload.fallback_min_per_second database.overload.fallback_max_per_second
  database.overload.fallback_burst database.overload.fleet_wide database.overload.fallback_slot_share database.overload.fallback_wait
  database.overload.write_slot_share database.overload.max_queued_reads database.overload.adaptive database.overload.retry_share
  database.overload.min_retries database.sticking.store database.sticking.redis_url database.sticking.expiration
  database.sticking.store_timeout database.sticking.on_store_failure database.sticking.replica_position_timeout
  database.sticking.primary_position_timeout database.discovery.source database.discovery.record database.discovery.record_type
  database.discovery.nameserver database.discovery.port database.discovery.use_tcp database.discovery.monitor_url
  database.discovery.monitor_formation database.discovery.monitor_group database.discovery.patroni_endpoints
  database.discovery.rds_instance database.discovery.rds_cluster database.discovery.rds_region database.discovery.rds_endpoint
  database.discovery.interval database.discovery.retry database.discovery.max_retry database.discovery.lookup_timeout
  database.discovery.max_age database.discovery.snapshot_max_age database.discovery.disconnect_timeout
  database.discovery.max_replica_pools database.discovery.min_replicas database.discovery.seed_hosts database.switches.replica_reads
  database.switches.use_new_load_balancer_query database.switches.ignore_replication_lag_time
  database.switches.double_replication_lag_time database.switches.force_release_hosts database.switches.atomic_sticking
  database.role_endpoints.max_check_age database.role_endpoints.max_discovery_age gitlab.gitaly_version gitlab.http-settings.ca_file
  gitlab.http-settings.ca_path catalog.reconcile_interval lfs.signed_urls routing.http backup.go_cloud_url`,
  // These only record.
  `audit.file audit.log tracing.endpoint tracing.sample_ratio logging.level logging.format logging.dir`,
].flatMap((names) => names.split(/\s+/));
