# Scrapes the nodes of one cluster. Give each cluster its own job, because the dashboards distinguish clusters by job.
global:
  scrape_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: ha
    static_configs:
      - targets: ['10.0.0.1:9664', '10.0.0.2:9664'] # the `metrics` address in had.yaml
      - targets: ['10.0.0.1:9100', '10.0.0.2:9100'] # node_exporter, which the dashboards of ha_cluster_exporter need
