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
