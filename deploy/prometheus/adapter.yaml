# Values for the prometheus-adapter Helm chart, which serves the queue depth to the HorizontalPodAutoscaler. Every silo
# reports the same cluster-wide depth, so the query takes the maximum and not the sum.
rules:
  external:
    - seriesQuery: scenariogrid_queue_cells
      resources:
        overrides:
          namespace: {resource: namespace}
      name: {as: scenariogrid_queue_cells}
      metricsQuery: max(<<.Series>>{<<.LabelMatchers>>})
