# Alert rules for the metrics of etcd-registry watch --metrics
groups:
  - name: etcd-registry
    rules:
      # The first three count the bad 15 s steps in a window. Once firing, they stay so until five
      # minutes pass without a bad step, so that flapping raises one alert.
      - alert: EtcdRegistryServiceDown
        expr: >-
          count_over_time((etcd_registry_service_state{state="down"} == 1
            unless ignoring (state) etcd_registry_service_confirmed == 0)[5m:15s]) > 4
          or (count_over_time((etcd_registry_service_state{state="down"} == 1
            unless ignoring (state) etcd_registry_service_confirmed == 0)[5m:15s])
            and ignoring (alertname, alertstate, severity) ALERTS{alertname="EtcdRegistryServiceDown"})
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} has no instance in traffic on {{ $labels.connection }}."

      # Questions count too, and so does "down", with which a crash loop alternates. Time in which
      # the alert above fires does not, so that one outage fires one alert.
      - alert: EtcdRegistryServiceDegraded
        expr: >-
          (count_over_time((sum without (state) (etcd_registry_service_state{state=~"degraded|down"}) == 1
            unless ignoring (alertname, alertstate, severity, state) ALERTS{alertname="EtcdRegistryServiceDown"})[15m:15s]) > 20
          or (count_over_time((sum without (state) (etcd_registry_service_state{state=~"degraded|down"}) == 1
            unless ignoring (alertname, alertstate, severity, state) ALERTS{alertname="EtcdRegistryServiceDown"})[5m:15s])
            and ignoring (alertname, alertstate, severity) ALERTS{alertname="EtcdRegistryServiceDegraded"}))
          unless ignoring (alertname, alertstate, severity, state) ALERTS{alertname="EtcdRegistryServiceDown"}
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} is degraded, or gone for an unknown reason, on {{ $labels.connection }}."

      - alert: EtcdRegistryUnreachable
        expr: >-
          count_over_time((etcd_registry_up == 0)[5m:15s]) > 4
          or (count_over_time((etcd_registry_up == 0)[5m:15s])
            and ignoring (alertname, alertstate, severity) ALERTS{alertname="EtcdRegistryUnreachable"})
        labels: { severity: critical }
        annotations:
          summary: "etcd at {{ $labels.connection }} can't be read or has no leader."

      - alert: EtcdRegistryIncomplete
        expr: etcd_registry_complete == 0 and etcd_registry_up == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Outages on {{ $labels.connection }} may go unnoticed. Read the recorder's log."

      - alert: EtcdRegistryNotSharing
        expr: etcd_registry_share_ok == 0 and etcd_registry_up == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The history of {{ $labels.connection }} is not fully shared. Read the recorder's log."

      - alert: EtcdRegistryRecorderDead
        expr: time() - etcd_registry_last_update_timestamp_seconds > 120
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The metrics of {{ $labels.connection }} are no longer updated."

      # It names the recorder for a day. After that it fires only if no recorder is left.
      - alert: EtcdRegistryMetricsMissing
        expr: >-
          (group by (connection) (last_over_time(etcd_registry_up[1d])) unless on (connection) etcd_registry_up)
          or on () absent(etcd_registry_up)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Metrics of etcd-registry are missing. Check the recorder and node_exporter."
