# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: all targets vanish, one after the other, and one comes back
    interval: 1m
    input_series:
      - { series: 'up{job="troupe",instance="a"}', values: 1x2 stale }
      - { series: 'up{job="troupe",instance="b"}', values: 1x6 stale _x4 1x5 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="TroupeTargetsMissing",job="troupe"}', value: 1 }
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples: []

  - name: the targets of one of two clusters vanish
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x30 }
      - { series: 'up{job="troupe-shop"}', values: 1x2 stale }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="TroupeTargetsMissing",job="troupe-shop"}', value: 1 }

  - name: there is no target that Prometheus remembers
    interval: 1m
    input_series:
      - { series: 'up{job="other"}', values: 1x5 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="TroupeTargetsMissing"}', value: 1 }

  - name: asks keep timing out, unlike those of one failover
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x30 }
      - { series: 'troupe_ask_timeouts_total{job="troupe",type="Cart"}', values: 0+5x20 }
      - { series: 'troupe_ask_timeouts_total{job="troupe",type="Item"}', values: 0 35x20 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="TroupeAsksTimeOut",job="troupe",type="Cart"}', value: 1 }

  - name: entities of one type cannot recover, and are mended
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x30 }
      - { series: 'troupe_entities_failing{job="troupe",type="Cart",node="a"}', values: 3x4 0x5 }
      - { series: 'troupe_entities_failing{job="troupe",type="Item",node="a"}', values: 0x10 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - { labels: '{alertname="TroupeEntitiesFail",job="troupe",type="Cart"}', value: 1 }
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []

  - name: projections lag and fail, and one is paused
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x30 }
      - { series: 'troupe_projection_lag_seconds{job="troupe",projection="slow"}', values: 400x10 }
      - { series: 'troupe_projection_paused{job="troupe",projection="slow"}', values: 0x10 }
      - { series: 'troupe_projection_lag_seconds{job="troupe",projection="paused"}', values: 400x10 }
      - { series: 'troupe_projection_paused{job="troupe",projection="paused"}', values: 1x10 }
      - { series: 'troupe_projection_failing{job="troupe",projection="mail"}', values: 1x10 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="TroupeProjectionLags",job="troupe",projection="slow"}', value: 1 }
          - { labels: '{alertname="TroupeProjectionFails",job="troupe",projection="mail"}', value: 1 }

  - name: the build of a view fails on one node
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x30 }
      - { series: 'troupe_view_ready{job="troupe",view="carts",node="a"}', values: 1x20 }
      - { series: 'troupe_view_ready{job="troupe",view="carts",node="b"}', values: 0x20 }
      - { series: 'troupe_view_failing{job="troupe",view="carts",node="b"}', values: 0x9 1x10 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - { labels: '{alertname="TroupeViewNotReady",job="troupe",view="carts"}', value: 1 }
          - { labels: '{alertname="TroupeViewFails",job="troupe",view="carts"}', value: 1 }

  - name: one kind of call fails and is given up, one has a few bad requests, and one stays paused
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x70 }
      - { series: 'troupe_call_attempt_seconds_count{job="troupe",kind="charge"}', values: 0+10x20 }
      - { series: 'troupe_call_failures_total{job="troupe",kind="charge"}', values: 0+9x20 }
      - { series: 'troupe_calls_given_up_total{job="troupe",kind="charge"}', values: 0x15 1x50 }
      - { series: 'troupe_call_attempt_seconds_count{job="troupe",kind="mail"}', values: 0+10x70 }
      - { series: 'troupe_call_failures_total{job="troupe",kind="mail"}', values: 0+1x70 }
      - { series: 'troupe_calls_paused{job="troupe",kind="mail"}', values: 0x70 }
      - { series: 'troupe_calls_paused{job="troupe",kind="hook"}', values: 1x70 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="TroupeCallsFail",job="troupe",kind="charge"}', value: 1 }
          - { labels: '{alertname="TroupeCallsGivenUp",job="troupe",kind="charge"}', value: 1 }
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - { labels: '{alertname="TroupeCallsPaused",job="troupe",kind="hook"}', value: 1 }

  - name: writes that may be lost page at once, a warning waits, and a paused call raises neither
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'troupe_health_findings{job="troupe",instance="a",code="writes-may-be-lost",severity="critical"}', values: 0 1x10 }
      - { series: 'troupe_health_findings{job="troupe",instance="b",code="writes-may-be-lost",severity="critical"}', values: 0 1x10 }
      - { series: 'troupe_health_findings{job="troupe",instance="a",code="disk-lost",severity="warning"}', values: 0 1x10 }
      - { series: 'troupe_health_findings{job="troupe",instance="a",code="calls-paused",severity="info"}', values: 1x11 }
      - { series: 'troupe_health_problems{job="troupe",instance="a"}', values: 1 3x10 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 0m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{alertname="TroupeHealthCritical",job="troupe",code="writes-may-be-lost"}', value: 1 }
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - { labels: '{alertname="TroupeHealthCritical",job="troupe",code="writes-may-be-lost"}', value: 1 }
          - { labels: '{alertname="TroupeHealthProblems",job="troupe",code="disk-lost"}', value: 1 }
    alert_rule_test:
      - alertname: TroupeHealthCritical
        eval_time: 1m
        exp_alerts:
          - exp_labels: { job: troupe, code: writes-may-be-lost, severity: critical }
            exp_annotations:
              summary: troupe reports writes-may-be-lost
              description: "Data or service is at risk. Restart nothing before you have read `troupe status`."
              runbook: "docs/operate/findings.md#writes-may-be-lost"

  - name: a node of an earlier release has problems without codes
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'troupe_health_problems{job="troupe",instance="a"}', values: 2x10 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="TroupeHealthProblems",job="troupe"}', value: 1 }

  - name: shards are unavailable, and not only for a node that is cut off
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'troupe_shards_led{job="troupe",node="cut"}', values: 0x10 }
      - { series: 'troupe_shards_unavailable{job="troupe",node="cut"}', values: 31x10 }
      - { series: 'troupe_health_findings{job="troupe",node="cut",code="shards-unavailable",severity="critical"}', values: 1x10 }
      - { series: 'troupe_shards_led{job="troupe",node="a"}', values: 9x10 }
      - { series: 'troupe_shards_unavailable{job="troupe",node="a"}', values: 0x3 2x6 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="TroupeShardsUnavailable",job="troupe"}', value: 1 }

  - name: one node is down, and another is not ready for longer than a start takes
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'up{job="troupe",instance="a"}', values: 1x3 0x6 }
      - { series: 'troupe_ready{job="troupe",node="b"}', values: 0x10 }
      - { series: 'troupe_ready{job="troupe",node="c"}', values: 0x2 1x8 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="TroupeNodeDown",job="troupe",instance="a"}', value: 1 }
          - { labels: '{alertname="TroupeNodeNotReady",job="troupe",node="b"}', value: 1 }

  - name: writes keep failing, messages are dropped, and asks keep being refused
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'troupe_persist_failures_total{job="troupe",type="Cart"}', values: 0+9x20 }
      - { series: 'troupe_persist_failures_total{job="troupe",type="Item"}', values: 0+1x20 }
      - { series: 'troupe_dropped_messages_total{job="troupe",type="Cart"}', values: 0x5 1x15 }
      - { series: 'troupe_refused_asks_total{job="troupe",type="Cart"}', values: 0+9x20 }
      - { series: 'troupe_refused_asks_total{job="troupe",type="Item"}', values: 0 50x20 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="TroupePersistsFail",job="troupe",type="Cart"}', value: 1 }
          - { labels: '{alertname="TroupeMessagesDropped",job="troupe",type="Cart"}', value: 1 }
          - { labels: '{alertname="TroupeOverloaded",job="troupe",type="Cart"}', value: 1 }

  - name: the writes and the syncs of one node are slow
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'troupe_persist_seconds_bucket{job="troupe",node="slow",le="0.25"}', values: 0+90x30 }
      - { series: 'troupe_persist_seconds_bucket{job="troupe",node="slow",le="5"}', values: 0+100x30 }
      - { series: 'troupe_persist_seconds_bucket{job="troupe",node="slow",le="+Inf"}', values: 0+100x30 }
      - { series: 'troupe_persist_seconds_bucket{job="troupe",node="fast",le="0.25"}', values: 0+100x30 }
      - { series: 'troupe_persist_seconds_bucket{job="troupe",node="fast",le="5"}', values: 0+100x30 }
      - { series: 'troupe_persist_seconds_bucket{job="troupe",node="fast",le="+Inf"}', values: 0+100x30 }
      - { series: 'troupe_journal_sync_seconds_bucket{job="troupe",node="slow",le="0.05"}', values: 0+90x30 }
      - { series: 'troupe_journal_sync_seconds_bucket{job="troupe",node="slow",le="5"}', values: 0+100x30 }
      - { series: 'troupe_journal_sync_seconds_bucket{job="troupe",node="slow",le="+Inf"}', values: 0+100x30 }
      - { series: 'troupe_journal_sync_seconds_bucket{job="troupe",node="fast",le="0.05"}', values: 0+100x30 }
      - { series: 'troupe_journal_sync_seconds_bucket{job="troupe",node="fast",le="5"}', values: 0+100x30 }
      - { series: 'troupe_journal_sync_seconds_bucket{job="troupe",node="fast",le="+Inf"}', values: 0+100x30 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - { labels: '{alertname="TroupePersistsSlow",job="troupe",node="slow"}', value: 1 }
          - { labels: '{alertname="TroupeSyncsSlow",job="troupe",node="slow"}', value: 1 }

  - name: a send stays due
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'troupe_deliveries_oldest_due_seconds{job="troupe"}', values: 0+60x10 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="TroupeDeliveriesStuck",job="troupe"}', value: 1 }

  - name: leaders keep changing
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'troupe_shards{job="troupe"}', values: 31x60 }
      - { series: 'troupe_elections_total{job="troupe"}', values: 0+10x60 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 45m
        exp_samples:
          - { labels: '{alertname="TroupeLeadersUnstable",job="troupe"}', value: 1 }

  - name: a follower lags, a disk fills, and the backup gets old
    interval: 1m
    input_series:
      - { series: 'up{job="troupe"}', values: 1x60 }
      - { series: 'troupe_replica_lag_entries{job="troupe",peer="a"}', values: 20000x10 }
      - { series: 'troupe_replica_lag_entries{job="troupe",peer="b"}', values: 9000x10 }
      - { series: 'troupe_disk_free_bytes{job="troupe",node="a"}', values: 14x10 }
      - { series: 'troupe_disk_size_bytes{job="troupe",node="a"}', values: 100x10 }
      - { series: 'troupe_disk_free_bytes{job="troupe",node="b"}', values: 16x10 }
      - { series: 'troupe_disk_size_bytes{job="troupe",node="b"}', values: 100x10 }
      - { series: 'troupe_backup_age_seconds{job="troupe"}', values: 93600+60x10 }
    promql_expr_test:
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - { labels: '{alertname="TroupeFollowerLags",job="troupe",peer="a"}', value: 1 }
          - { labels: '{alertname="TroupeDiskFilling",job="troupe",node="a"}', value: 1 }
          - { labels: '{alertname="TroupeBackupOld",job="troupe"}', value: 1 }

  - name: a cluster that has never had a backup
    interval: 1m
    input_series:
      - series: 'troupe_doctor_findings{job="troupe",node="a",code="no-backup",severity="warning"}'
        values: 1x70
      - series: 'troupe_doctor_findings{job="troupe",node="a",code="settings-differ",severity="warning"}'
        values: 1x20 0x50
    promql_expr_test:
      - expr: count by (alertname, job, code) (ALERTS{alertname="TroupeDoctor",alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - { labels: '{alertname="TroupeDoctor",job="troupe",code="no-backup"}', value: 1 }
