# Tests of the shipped alerting rules: promtool test rules tests/deploy/alert-rules.yaml
rule_files: [../../deploy/prometheus/alerts.yaml]
evaluation_interval: 1m
tests:
  - name: A healthy cluster causes no alert
    interval: 1m
    input_series:
      - {series: 'scenariogrid_workers{instance="a"}', values: 4x30}
      - {series: 'scenariogrid_workers{instance="b"}', values: 4x30}
      - {series: 'scenariogrid_workers{instance="c"}', values: 4x30}
      - {series: 'scenariogrid_workers_busy', values: 12x30}
      - {series: 'scenariogrid_fenced', values: 0x30}
      - {series: 'scenariogrid_stuck_threads', values: 0x30}
      - {series: 'scenariogrid_campaigns_running', values: 1x30}
      - {series: 'scenariogrid_tasks_ready', values: 100x30}
      - {series: 'scenariogrid_tasks_total', values: 0+100x30}
      - {series: 'scenariogrid_assignments_total', values: 0+100x30}
      - {series: 'scenariogrid_hedges_total', values: 0+1x30}
      - {series: 'scenariogrid_reexecutions_total', values: 0+1x30}
      - {series: 'scenariogrid_store_failures_total', values: 2x30}
      - {series: 'scenariogrid_store_used_bytes{instance="a"}', values: 69x30}
      - {series: 'scenariogrid_store_limit_bytes{instance="a"}', values: 100x30}
      - {series: 'scenariogrid_store_used_bytes{instance="unlimited"}', values: 69x30}
      - {series: 'scenariogrid_store_limit_bytes{instance="unlimited"}', values: 0x30}
      - {series: 'scenariogrid_quarantined_total', values: 1x30}
      - {series: 'scenariogrid_stale_commits_total', values: 1x30}
      - {series: 'scenariogrid_store_milliseconds_bucket{le="100"}', values: 0+10x30}
      - {series: 'scenariogrid_store_milliseconds_bucket{le="+Inf"}', values: 0+10x30}
      - {series: 'scenariogrid_active_monitors', values: 1x30}
      - {series: 'scenariogrid_monitor_state{owner="ann", monitor="risk"}', values: 1x30}
      - {series: 'scenariogrid_monitor_undelivered_alerts{owner="ann", monitor="risk"}', values: 0x30}
      - {series: 'scenariogrid_monitor_last_tick_seconds{owner="ann", monitor="risk"}', values: 0+60x30}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 30m
        exp_samples: []
  - name: A removed monitor causes no alert
    interval: 1m
    input_series:
      - {series: 'scenariogrid_workers{instance="a"}', values: 4x30}
      - {series: 'scenariogrid_workers{instance="b"}', values: 4x30}
      - {series: 'scenariogrid_workers{instance="c"}', values: 4x30}
      - {series: 'scenariogrid_monitor_last_tick_seconds{owner="ann", monitor="risk"}', values: 0+60x5 stale}
      - {series: 'scenariogrid_monitor_removed_seconds{owner="ann", monitor="risk"}', values: _x6 330 stale}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 30m
        exp_samples: []
  - name: The last silo stops
    interval: 1m
    input_series:
      - {series: 'scenariogrid_workers', values: 4x20 stale}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridNoSilo", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Two silos remain
    interval: 1m
    input_series:
      - {series: 'scenariogrid_workers{instance="a"}', values: 4x30}
      - {series: 'scenariogrid_workers{instance="b"}', values: 4x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridSiloMissing", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: A silo fences itself
    interval: 1m
    input_series:
      - {series: 'scenariogrid_fenced', values: 0x27 1x2}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridSiloFenced", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Redis fails
    interval: 1m
    input_series:
      - {series: 'scenariogrid_store_failures_total', values: _x25 1+5x5}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridStoreFailing", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Redis is slow
    interval: 1m
    input_series:
      - {series: 'scenariogrid_store_milliseconds_bucket{le="250"}', values: 0+5x30}
      - {series: 'scenariogrid_store_milliseconds_bucket{le="500"}', values: 0+10x30}
      - {series: 'scenariogrid_store_milliseconds_bucket{le="+Inf"}', values: 0+10x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridStoreSlow", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Work stops
    interval: 1m
    input_series:
      - {series: 'scenariogrid_campaigns_running', values: 1x30}
      - {series: 'scenariogrid_tasks_total', values: 0+1x9 9x20}
      - {series: 'scenariogrid_path_ticks_total', values: 0+100x9 900x20}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridStalled", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Work never starts
    interval: 1m
    input_series:
      - {series: 'scenariogrid_campaigns_running', values: 1x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridStalled", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Workers are idle beside a queue
    interval: 1m
    input_series:
      - {series: 'scenariogrid_workers', values: 4x30}
      - {series: 'scenariogrid_workers_busy', values: 1x30}
      - {series: 'scenariogrid_tasks_ready', values: 100x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridIdleWorkers", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Results differ
    interval: 1m
    input_series:
      - {series: 'scenariogrid_conflicts_total', values: _x30 1}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridConflict", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: The first cell is quarantined
    interval: 1m
    input_series:
      - {series: 'scenariogrid_quarantined_total', values: _x28 1x2}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridQuarantine", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Another cell is quarantined
    interval: 1m
    input_series:
      - {series: 'scenariogrid_quarantined_total', values: 1x27 2x2}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridQuarantine", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: The store is filling
    interval: 1m
    input_series:
      - {series: 'scenariogrid_store_used_bytes', values: 71x30}
      - {series: 'scenariogrid_store_limit_bytes', values: 100x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridStoreFilling", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: A thread is stuck
    interval: 1m
    input_series:
      - {series: 'scenariogrid_stuck_threads', values: 0x29 1}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridStuckThreads", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Cells are computed again
    interval: 1m
    input_series:
      - {series: 'scenariogrid_tasks_total', values: 0+100x30}
      - {series: 'scenariogrid_reexecutions_total', values: 0+4x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridReexecution", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Leases are hedged
    interval: 1m
    input_series:
      - {series: 'scenariogrid_assignments_total', values: 0+100x30}
      - {series: 'scenariogrid_hedges_total', values: 0+6x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridHedging", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: The first stale commit arrives
    interval: 1m
    input_series:
      - {series: 'scenariogrid_stale_commits_total', values: _x28 1x2}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridZombie", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: Another stale commit arrives
    interval: 1m
    input_series:
      - {series: 'scenariogrid_stale_commits_total', values: 1x27 2x2}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridZombie", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: The queue is nearly full
    interval: 1m
    input_series:
      - {series: 'scenariogrid_tasks_ready', values: 4500000x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridQueueDeep", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: A monitor fails
    interval: 1m
    input_series:
      - {series: 'scenariogrid_monitor_state{owner="ann", monitor="risk"}', values: 2x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridMonitorFailing", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: A monitor is open
    interval: 1m
    input_series:
      - {series: 'scenariogrid_monitor_state{owner="ann", monitor="risk"}', values: 3x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridMonitorOpen", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: A monitor is stale
    interval: 1m
    input_series:
      - {series: 'scenariogrid_monitor_state{owner="ann", monitor="risk"}', values: 4x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridMonitorWithoutResult", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: A monitor has an error
    interval: 1m
    input_series:
      - {series: 'scenariogrid_monitor_state{owner="ann", monitor="risk"}', values: 5x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridMonitorWithoutResult", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: A webhook refuses an alert
    interval: 1m
    input_series:
      - {series: 'scenariogrid_monitor_undelivered_alerts{owner="ann", monitor="risk"}', values: 0x15 1x14}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridMonitorAlertsUndelivered", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: The gauges of a monitor end
    interval: 1m
    input_series:
      - {series: 'scenariogrid_monitor_last_tick_seconds{owner="ann", monitor="risk"}', values: 0+60x5 stale}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridMonitorSilent", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
  - name: The token cannot see the monitors
    interval: 1m
    input_series:
      - {series: 'scenariogrid_active_monitors', values: 2x30}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ScenarioGridMonitorsHidden", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{}', value: 1}]
