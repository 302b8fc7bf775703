# Prometheus alerting rules for a cluster. Each runbook is a section of docs/operations.md.
groups:
  - name: scenariogrid
    rules:
      - alert: ScenarioGridNoSilo
        expr: absent(scenariogrid_workers)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape any silo.
          runbook: docs/operations.md#no-silo
      - alert: ScenarioGridSiloMissing
        expr: count(scenariogrid_workers) < 3
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Fewer than three silos are alive ({{ $value }}).
          runbook: docs/operations.md#silo-missing
      - alert: ScenarioGridSiloFenced
        expr: scenariogrid_fenced == 1
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: Silo {{ $labels.instance }} has fenced itself and is not taking new work.
          runbook: docs/operations.md#silo-fenced
      - alert: ScenarioGridStoreFailing
        expr: sum by (instance) (rate(scenariogrid_store_failures_total[2m])) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Redis operations from silo {{ $labels.instance }} are failing or timing out.
          runbook: docs/operations.md#store-failing
      - alert: ScenarioGridStoreSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(scenariogrid_store_milliseconds_bucket[5m]))) > 250
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The p99 latency of Redis operations is {{ $value | humanize }} ms.
          runbook: docs/operations.md#store-slow
      - alert: ScenarioGridStoreFilling
        expr: max(scenariogrid_store_used_bytes / (scenariogrid_store_limit_bytes > 0)) > 0.7
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Redis uses {{ $value | humanizePercentage }} of its memory. Campaigns are rejected above 80 %.
          runbook: docs/operations.md#store-filling
      - alert: ScenarioGridStalled
        # The counters do not exist until the first work is done, so "== 0" would miss a stall from the start.
        expr: >-
          max(scenariogrid_campaigns_running) > 0
          unless sum(rate(scenariogrid_tasks_total[10m])) > 0
          unless sum(rate(scenariogrid_path_ticks_total[10m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Campaigns are running, but no task has been completed for ten minutes.
          runbook: docs/operations.md#stalled
      - alert: ScenarioGridIdleWorkers
        expr: >-
          max(scenariogrid_tasks_ready) > 2 * sum(scenariogrid_workers)
          and sum(scenariogrid_workers_busy) < 0.5 * sum(scenariogrid_workers)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Tasks are ready while more than half of the workers are idle.
          runbook: docs/operations.md#idle-workers
      - alert: ScenarioGridConflict
        expr: sum(scenariogrid_conflicts_total) > 0
        labels: {severity: critical}
        annotations:
          summary: Two computations of the same cell gave different results.
          runbook: docs/operations.md#conflict
      - alert: ScenarioGridQuarantine
        # A counter is not exported until its first increment, so its first value also counts as an increase.
        expr: >-
          sum(increase(scenariogrid_quarantined_total[15m])) > 0
          or sum(scenariogrid_quarantined_total unless scenariogrid_quarantined_total offset 15m) > 0
        labels: {severity: warning}
        annotations:
          summary: Cells failed permanently and were quarantined.
          runbook: docs/operations.md#quarantine
      - alert: ScenarioGridStuckThreads
        expr: scenariogrid_stuck_threads > 0
        labels: {severity: warning}
        annotations:
          summary: Silo {{ $labels.instance }} has {{ $value }} threads that have outlasted their timeout.
          runbook: docs/operations.md#stuck-threads
      - alert: ScenarioGridReexecution
        expr: >-
          sum(rate(scenariogrid_reexecutions_total[15m])) > 0.03 * sum(rate(scenariogrid_tasks_total[15m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: More than 3 % of tasks are being computed again.
          runbook: docs/operations.md#re-execution
      - alert: ScenarioGridHedging
        expr: sum(rate(scenariogrid_hedges_total[10m])) > 0.05 * sum(rate(scenariogrid_assignments_total[10m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: More than 5 % of assignments are also given to a second worker. A silo may be slow or unreachable.
          runbook: docs/operations.md#hedging
      - alert: ScenarioGridZombie
        expr: >-
          sum by (instance) (increase(scenariogrid_stale_commits_total[10m])) > 0
          or sum by (instance) (scenariogrid_stale_commits_total unless scenariogrid_stale_commits_total offset 10m) > 0
        labels: {severity: info}
        annotations:
          summary: Silo {{ $labels.instance }} rejected results from an evicted or faulty silo.
          runbook: docs/operations.md#zombie
      - alert: ScenarioGridQueueDeep
        expr: max(scenariogrid_tasks_ready) > 4e6
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} tasks are ready. Submissions are rejected above five million cells."
          runbook: docs/operations.md#queue-deep
      - alert: ScenarioGridMonitorFailing
        # The states are 0 pending, 1 pass, 2 fail, 3 open, 4 stale, 5 error and 6 paused.
        expr: max by (owner, monitor) (scenariogrid_monitor_state == 2)
        labels: {severity: critical}
        annotations:
          summary: Monitor {{ $labels.monitor }} of {{ $labels.owner }} breaches a limit.
          runbook: docs/operations.md#monitor-failing
      - alert: ScenarioGridMonitorOpen
        expr: max by (owner, monitor) (scenariogrid_monitor_state == 3)
        labels: {severity: warning}
        annotations:
          summary: Monitor {{ $labels.monitor }} of {{ $labels.owner }} is not shown to meet its limits.
          runbook: docs/operations.md#monitor-open
      - alert: ScenarioGridMonitorWithoutResult
        expr: max by (owner, monitor) (scenariogrid_monitor_state == 4 or scenariogrid_monitor_state == 5)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Monitor {{ $labels.monitor }} of {{ $labels.owner }} has stale data or an error.
          runbook: docs/operations.md#monitor-without-result
      - alert: ScenarioGridMonitorAlertsUndelivered
        expr: max by (owner, monitor) (scenariogrid_monitor_undelivered_alerts) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: Monitor {{ $labels.monitor }} of {{ $labels.owner }} cannot deliver its alerts.
          runbook: docs/operations.md#monitor-alerts-undelivered
      - alert: ScenarioGridMonitorSilent
        # The gauges end with the grain, so the rule reads past samples. It leaves out monitors that were removed.
        # The 600 seconds must be several times --min-interval-seconds.
        expr: >-
          time() - max by (owner, monitor) (max_over_time(scenariogrid_monitor_last_tick_seconds[1d])) > 600
          unless max by (owner, monitor) (max_over_time(scenariogrid_monitor_removed_seconds[2d]))
          >= max by (owner, monitor) (max_over_time(scenariogrid_monitor_last_tick_seconds[1d]))
        labels: {severity: critical}
        annotations:
          summary: Monitor {{ $labels.monitor }} of {{ $labels.owner }} has stopped reporting.
          runbook: docs/operations.md#monitor-silent
      - alert: ScenarioGridMonitorsHidden
        expr: sum(scenariogrid_active_monitors) > (count(scenariogrid_monitor_state) or vector(0))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Prometheus does not see the gauges of all monitors, so their alerts cannot fire.
          runbook: docs/operations.md#monitors-hidden
