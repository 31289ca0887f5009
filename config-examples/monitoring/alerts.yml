# Alerting rules for clusters that Prometheus scrapes as in prometheus.yml.
# Each node reports the whole cluster, so most rules take the maximum over all nodes.
groups:
  - name: ha
    rules:
      - alert: HaQuorumLost
        expr: ha_cluster_corosync_quorate == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} has no quorum and cannot start resources'
          description: 'Run hactl status on that node. It shows which nodes are missing and what to do.'

      - alert: HaNodeLost
        expr: max by (job, node) (ha_cluster_pacemaker_nodes{status="unclean"} and on (instance) ha_cluster_corosync_quorate == 1) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.node }} is lost and not confirmed off, so its resources cannot fail over'
          description: 'Check the server. Only if you are sure that it is off, run: hactl fence confirm {{ $labels.node }} --reason "..."'

      - alert: HaNodeAway
        expr: max by (job, node) (ha_cluster_pacemaker_nodes{status="online"} and on (instance) ha_cluster_corosync_quorate == 1) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} has been offline for 15 minutes'
          description: 'Check that the server is on, and read journalctl -u had on it. hactl why-rebooted {{ $labels.node }} shows why it went down.'

      - alert: HaFencingFailed
        expr: max by (job) (increase(had_history_entries_total{kind="fence-failed"}[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: 'a node could not be fenced'
          description: 'hactl fence history shows the node and the cause. Its resources cannot fail over until it is confirmed off.'

      - alert: HaFencingNotProven
        expr: |
          max by (job, node, device) (had_fence_check_success == 0)
            or max by (job, node, device) (time() - had_fence_check_timestamp_seconds) > 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.device }} may not be able to fence {{ $labels.node }}'
          description: 'Run hactl fence test {{ $labels.node }} to see the error. Then fix the network, address or account of the device.'

      - alert: HaResourceDown
        expr: max by (job, resource) (had_resource_down and on (instance) ha_cluster_corosync_quorate == 1) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.resource }} is down'
          description: 'hactl explain {{ $labels.resource }} shows why it does not run and what to do.'

      - alert: HaServiceDownWithoutQuorum
        expr: max by (job, service) (had_service_down) == 1 unless on (job) ha_cluster_corosync_quorate == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.service }} is down, and no node has quorum to start it'
          description: 'Run hactl status on a remaining node. It shows which nodes are missing and what to do.'

      - alert: HaResourceFailed
        expr: max by (job, resource, status) (ha_cluster_pacemaker_resources{status=~"blocked|failed"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.resource }} is {{ $labels.status }}'
          description: 'hactl status shows what the cluster does next and what you can do.'

      - alert: HaResourceBarred
        expr: max by (job, resource, node) (ha_cluster_pacemaker_fail_count >= ha_cluster_pacemaker_migration_threshold) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.resource }} has reached its failure limit on {{ $labels.node }}'
          description: 'Find the cause with hactl history {{ $labels.resource }}, fix it, then run hactl cleanup {{ $labels.resource }}.'

      - alert: HaLinkDown
        expr: had_link_up == 0 and on (instance, peer) max by (instance, peer) (had_link_up) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} ({{ $labels.address }}) is down'
          description: 'Another link to the node still works. hactl status shows in which direction packets are lost. Check the cable, the switch and the firewall.'

      - alert: HaReplicaBehind
        expr: ha_cluster_drbd_resources{disk_state!~"uptodate|client"}
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'the replica of {{ $labels.resource }} on {{ $labels.instance }} is {{ $labels.disk_state }}'
          description: 'hactl drbd status shows whether it is synchronizing, and what to do if it is not.'

      - alert: HaSplitBrain
        expr: max by (job, resource) (ha_cluster_drbd_split_brain) == 1
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.resource }} has a DRBD split brain'
          description: 'Run hactl drbd status, decide which changes to discard, then run hactl drbd resolve.'

      # This rule selects no codes, so it also reports the problems that a later version adds.
      - alert: HaProblem
        expr: max by (job, code, resource, node) (had_problem)
        for: 5m
        labels:
          severity: '{{ if eq $labels.code "volume-half-written" }}critical{{ else }}warning{{ end }}'
        annotations:
          summary: 'problem {{ $labels.code }}{{ with $labels.resource }} of {{ . }}{{ end }}{{ with $labels.node }} on {{ . }}{{ end }}'
          description: 'hactl status shows the cause and the fix.'

      # With Prometheus, the cluster needs no alert recipient of its own.
      - alert: HaVmNotProtected
        expr: max by (job, vm, question) (had_vm_verdict{result="no",question!="alerts"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.vm }} fails the {{ $labels.question }} check'
          description: 'hactl vm show {{ $labels.vm }} shows the cause and the fix.'

      - alert: HaHardwareCritical
        expr: max by (job, node, component, sensor) (had_hardware_condition) == 2
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.component }} {{ $labels.sensor }} of {{ $labels.node }} is critical'
          description: 'hactl status --node {{ $labels.node }} shows the details.'

      - alert: HaHardwareWarning
        expr: max by (job, node, component, sensor) (had_hardware_condition) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.component }} {{ $labels.sensor }} of {{ $labels.node }} reports a warning'
          description: 'hactl status --node {{ $labels.node }} shows the details.'

      - alert: HaHardwareUnreadable
        expr: min by (job, node) (had_hardware_unreadable_sources) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'some hardware sensors of {{ $labels.node }} cannot be read'
          description: 'hactl status --node {{ $labels.node }} shows the details.'

      - alert: HaOverrideForgotten
        expr: max by (job, override, author) (time() - had_override_set_timestamp_seconds{kind!~"ticket|replica-behind"}) > 86400
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.override }}, set by {{ $labels.author }}, has been active for more than a day'
          description: 'hactl status shows the override and its reason. Remove it if it is no longer needed.'

      - alert: HaVersionsDiffer
        expr: count by (job) (count by (job, version) (had_build_info)) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: 'the daemons have had different versions for an hour'
          description: 'Install the new version on all nodes, then run hactl upgrade.'

      - alert: HaRecipientFails
        expr: max by (job, alert) (had_alert_failing_nodes) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'the cluster cannot deliver its own alerts to {{ $labels.alert }}'
          description: 'hactl alerts shows the node and the error. Fix the cause, then run hactl alerts test {{ $labels.alert }}.'

      - alert: HaMetricsMissing
        expr: up{instance=~".*:9664"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'had on {{ $labels.instance }} serves no metrics'
          description: 'Check that the server is on, that had is running (systemctl status had), and that the firewall allows the port.'
