# Values for the prometheus-adapter Helm chart. It serves the ready and running tasks, divided by the workers of one
# silo. The HorizontalPodAutoscaler divides that by the number of silos, which gives the tasks per worker.
# Every silo reports the same cluster-wide tasks, so the query takes the maximum and not the sum.
rules:
  external:
    - seriesQuery: scenariogrid_tasks_ready
      resources:
        overrides:
          namespace: {resource: namespace}
      name: {as: scenariogrid_task_load}
      metricsQuery: >-
        max(scenariogrid_tasks_ready{<<.LabelMatchers>>} + scenariogrid_tasks_running{<<.LabelMatchers>>})
        / avg(scenariogrid_workers{<<.LabelMatchers>>})
