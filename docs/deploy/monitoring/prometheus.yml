# Scrape configuration. Use one job per cluster: the alerts and the dashboard identify a cluster by its job.
global:
  scrape_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: gitaly
    static_configs:
      - targets: ["node-1:8076", "node-2:8076", "node-3:8076"]
    # Only with a token or `http.auth`: any user name, and the token as its password.
    # basic_auth: { username: prometheus, password_file: /etc/prometheus/gitaly-token }
