rule_files: [../../../resources/monitoring/etcd-registry.rules.yml]
tests:
  - interval: 1m
    input_series:
      # payment dies at 10m, the recorder at 20m and its host at 30m.
      - { series: 'etcd_registry_service_state{connection="a",service="payment",state="down"}', values: 0+0x9 1+0x19 stale }
      - { series: 'etcd_registry_last_update_timestamp_seconds{connection="a"}', values: 0+60x19 1200+0x9 stale }
      - { series: 'etcd_registry_up{connection="a"}', values: 1+0x29 stale }
      # Another cluster is partly unreadable from 30m, and unreachable from 50m.
      - { series: 'etcd_registry_complete{connection="b"}', values: 1+0x29 0+0x30 }
      - { series: 'etcd_registry_up{connection="b"}', values: 1+0x49 0+0x10 }
      - { series: 'etcd_registry_share_ok{connection="b"}', values: 1+0x29 0+0x30 }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 9m, exp_samples: [] }
      - expr: &firing count by (alertname, connection) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - &down { labels: '{alertname="EtcdRegistryServiceDown",connection="a"}', value: 1 }
      - expr: *firing
        eval_time: 25m
        exp_samples:
          - *down
          - { labels: '{alertname="EtcdRegistryRecorderDead",connection="a"}', value: 1 }
      - expr: *firing
        eval_time: 45m
        exp_samples:
          - &missing { labels: '{alertname="EtcdRegistryMetricsMissing",connection="a"}', value: 1 }
          - { labels: '{alertname="EtcdRegistryIncomplete",connection="b"}', value: 1 }
          - { labels: '{alertname="EtcdRegistryNotSharing",connection="b"}', value: 1 }
      - expr: *firing
        eval_time: 52m
        exp_samples:
          - *missing
          - { labels: '{alertname="EtcdRegistryUnreachable",connection="b"}', value: 1 }

  - interval: 30s
    input_series:
      # loop is down for 30 s at a time until 16m. blip is down once, as soon as it appears.
      - series: 'etcd_registry_service_state{connection="a",service="loop",state="down"}'
        values: 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0+0x7 1 0+0x40
      - { series: 'etcd_registry_service_state{connection="a",service="blip",state="down"}', values: 1 0+0x70 }
      - { series: 'etcd_registry_up{connection="a"}', values: 1+0x70 }
    promql_expr_test:
      # Each alert began once, and has ended.
      - expr: count_over_time((count by (alertname, service) (ALERTS unless ALERTS offset 1m))[35m:1m])
        eval_time: 35m
        exp_samples:
          - { labels: '{alertname="EtcdRegistryServiceDown",service="loop"}', value: 1 }
      - { expr: count(ALERTS), eval_time: 19m, exp_samples: [{ labels: '{}', value: 1 }] }
      - { expr: ALERTS, eval_time: 22m, exp_samples: [] }

  - interval: 1m
    input_series:
      # Nothing shows why retired has gone. dead is confirmed, and returns at 20m.
      - { series: 'etcd_registry_service_state{connection="a",service="retired",state="down"}', values: 1+0x40 }
      - { series: 'etcd_registry_service_confirmed{connection="a",service="retired"}', values: 0+0x40 }
      - { series: 'etcd_registry_service_state{connection="a",service="dead",state="down"}', values: 1+0x19 0+0x20 }
      - { series: 'etcd_registry_service_confirmed{connection="a",service="dead"}', values: 1+0x40 }
      - { series: 'etcd_registry_up{connection="a"}', values: 1+0x40 }
    promql_expr_test:
      - expr: count by (service, severity) (count_over_time(ALERTS[40m]))
        eval_time: 40m
        exp_samples:
          - { labels: '{service="retired",severity="warning"}', value: 1 }
          - { labels: '{service="dead",severity="critical"}', value: 1 }

  - interval: 1m
    input_series:
      # The only recorder disappears at 10m. That is one alert, also after its name has expired.
      - { series: 'etcd_registry_up{connection="a"}', values: 1+0x9 stale }
    promql_expr_test:
      - { expr: *firing, eval_time: 20m, exp_samples: [*missing] }
      - expr: *firing
        eval_time: 25h
        exp_samples:
          - { labels: '{alertname="EtcdRegistryMetricsMissing"}', value: 1 }
