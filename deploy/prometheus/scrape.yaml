# Prometheus configuration fragment that scrapes the silos on Kubernetes.
# The token needs the viewer role and the name prometheus. With another name, it cannot see the gauges of monitors.
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: scenariogrid
    scrape_interval: 15s
    authorization:
      type: Bearer
      credentials_file: /etc/prometheus/scenariogrid-token
    kubernetes_sd_configs:
      - role: pod
        namespaces: {names: [scenariogrid]}
    relabel_configs:
      - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name]
        regex: silo;http
        action: keep
      - source_labels: [__meta_kubernetes_namespace]
        target_label: namespace
      - source_labels: [__meta_kubernetes_pod_name]
        target_label: instance
