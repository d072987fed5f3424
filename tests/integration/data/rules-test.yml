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
          - { labels: '{alertname="EtcdRegistryServiceDegraded",connection="a"}', value: 1 }
          - { labels: '{alertname="EtcdRegistryRecorderDead",connection="a"}', value: 1 }
      - expr: *firing
        eval_time: 45m
        exp_samples:
          - &missing { labels: '{alertname="EtcdRegistryMetricsMissing",connection="a"}', value: 1 }
          - { labels: '{alertname="EtcdRegistryIncomplete",connection="b"}', value: 1 }
      - expr: *firing
        eval_time: 52m
        exp_samples:
          - *missing
          - { labels: '{alertname="EtcdRegistryUnreachable",connection="b"}', value: 1 }
