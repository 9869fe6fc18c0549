/**
 * Keys of Gitaly that have no effect here. They are accepted, so that Gitaly's configuration files work, and the node
 * logs their names at start. An entry that ends in `.*` covers all keys below that table.
 */
export const ignoredKeys: readonly string[] = [
  "bin_dir",
  "runtime_dir",
  "internal_socket_dir",
  "git.use_bundled_binaries",
  "git.catfile_cache_size",
  "git.ignore_gitconfig",
  "logging.sentry_dsn",
  "logging.sentry_environment",
  "logging.ruby_sentry_dsn",
  "prometheus.*",
  "gitlab-shell.*",
  "internal_clients",
  "use_libp2p_yamux",
  "hooks.packobjects_hook_max_proc",
  "hooks.post_receive_wait_timeout",
  "archive_cache.*",
  "load_shedder.*",
  "pool_metadata.*",
  "gitlab.http-settings.self_signed_cert",
  "gitaly-ruby.*",
  "adaptive_limiting.*",
  "pack_objects_cache.*",
  "pack_objects_limiting.adaptive",
  "pack_objects_limiting.initial_limit",
  "pack_objects_limiting.min_limit",
  "pack_objects_limiting.max_limit",
  "cgroups.*",
  "daily_maintenance.*",
  "backup.*",
  "bundle_uri.*",
  "timeout.*",
  "transactions.*",
  "raft.*",
];

/** Keys that Gitaly treats as not set if they are an empty string. */
export const emptyIsUnset: readonly string[] = [
  "socket_path",
  "listen_addr",
  "tls_listen_addr",
  "prometheus_listen_addr",
  "auth.token",
  "auth.token_file",
  "tls.certificate_path",
  "tls.key_path",
  "tls.key",
  "git.bin_path",
  "git.signing_key",
  "git.committer_name",
  "git.committer_email",
  "hooks.custom_hooks_dir",
  "gitlab-shell.dir",
  "gitlab.url",
  "gitlab.relative_url_root",
  "gitlab.secret",
  "gitlab.secret_file",
  "gitlab.http-settings.user",
  "gitlab.http-settings.password",
  "gitlab.http-settings.ca_file",
  "gitlab.http-settings.ca_path",
  "cgroups.mountpoint",
  "cgroups.hierarchy_root",
  "backup.go_cloud_url",
  "logging.dir",
  "logging.level",
];

/** Environment variables of Gitaly that have no effect here. */
export const ignoredEnv: readonly string[] = [
  "GITALY_COMMAND_SPAWN_TIMEOUT",
  "GITALY_COMMAND_SPAWN_MAX_PARALLEL",
  "GITALY_PID_FILE",
  "GITALY_UPGRADES_ENABLED",
];

/** The entry of the list that covers `name`. */
export function ignoredKey(name: string): string | undefined {
  return ignoredKeys.find((entry) => (entry.endsWith(".*") ? `${name}.`.startsWith(entry.slice(0, -1)) : entry === name));
}
