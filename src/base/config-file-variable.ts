/** The environment variable that names the configuration file if no flag does, as in GitLab's container images. */
export const configFileVariable = "GITALY_CONFIG_FILE";
