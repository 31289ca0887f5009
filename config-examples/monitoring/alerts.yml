# Alerts for clusters that Prometheus scrapes as in prometheus.yml. Each says what to do.
# Every node tells of the whole cluster, so most rules take the greatest value of all nodes.
groups:
  - name: ha
    rules:
      - alert: HaQuorumLost
        expr: ha_cluster_corosync_quorate == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} has no quorum and may not act'
          description: 'Run hactl status there: it says which node is waited for, and the command if that one is gone for good.'

      - alert: HaNodeLost
        expr: max by (job, node) (ha_cluster_pacemaker_nodes{status="unclean"} and on (instance) ha_cluster_corosync_quorate == 1) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.node }} is lost and not known to be off, so what it ran is not started elsewhere'
          description: 'Look at the machine. Only if it is certainly off: hactl fence confirm {{ $labels.node }} --reason "..."'

      - alert: HaNodeAway
        expr: max by (job, node) (ha_cluster_pacemaker_nodes{status="online"} and on (instance) ha_cluster_corosync_quorate == 1) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} has not been in the cluster for 15 minutes'
          description: 'Look whether the machine is on, and at journalctl -u had there; hactl why-rebooted {{ $labels.node }} says why it went.'

      - alert: HaFencingFailed
        expr: max by (job) (increase(had_history_entries_total{kind="fence-failed"}[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: 'a node could not be fenced'
          description: 'hactl fence history says which and why. Nothing of it starts elsewhere before it is off.'

      - alert: HaFencingNotProven
        expr: |
          max by (job, node, device) (had_fence_check_success == 0)
            or max by (job, node, device) (time() - had_fence_check_timestamp_seconds) > 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.device }} may not be able to fence {{ $labels.node }}'
          description: 'Run hactl fence test {{ $labels.node }}: it says what the device answers. Mend its network, address or account.'

      - alert: HaResourceDown
        expr: max by (job, resource) (had_resource_down and on (instance) ha_cluster_corosync_quorate == 1) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.resource }} is to run, and runs nowhere'
          description: 'hactl explain {{ $labels.resource }} says for each node why not, and what would change that.'

      - alert: HaResourceFailed
        expr: max by (job, resource, status) (ha_cluster_pacemaker_resources{status=~"blocked|failed"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.resource }} is {{ $labels.status }}'
          description: 'hactl status says what the cluster does about it, and which command helps.'

      - alert: HaResourceBarred
        expr: max by (job, resource, node) (ha_cluster_pacemaker_fail_count >= ha_cluster_pacemaker_migration_threshold) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.resource }} has failed on {{ $labels.node }} as often as it may'
          description: 'Find the cause with hactl history {{ $labels.resource }}, mend it, then hactl cleanup {{ $labels.resource }}.'

      - alert: HaLinkDown
        expr: had_link_up == 0 and on (instance, peer) max by (instance, peer) (had_link_up) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'link {{ $labels.link }} from {{ $labels.instance }} to {{ $labels.peer }} ({{ $labels.address }}) is down'
          description: 'The node is still reached over another link. hactl status says in which direction datagrams get lost: look at the cable, the switch and the firewall.'

      - alert: HaReplicaBehind
        expr: ha_cluster_drbd_resources{disk_state!~"uptodate|client"}
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'the replica of {{ $labels.resource }} on {{ $labels.instance }} is {{ $labels.disk_state }}'
          description: 'hactl drbd status says whether it is catching up, and the command if it is not.'

      - alert: HaSplitBrain
        expr: max by (job, resource) (ha_cluster_drbd_split_brain) == 1
        labels: {severity: critical}
        annotations:
          summary: 'replicas of {{ $labels.resource }} were written apart from each other'
          description: 'Decide whose changes are lost: hactl drbd status, then hactl drbd resolve.'

      - alert: HaOverrideForgotten
        expr: max by (job, override, author) (time() - had_override_set_timestamp_seconds{kind!~"ticket|replica-behind"}) > 86400
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.override }}, ordered by {{ $labels.author }}, has been in force for more than a day'
          description: 'hactl status shows it with its reason. Lift it if nobody needs it any more.'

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
          description: 'hactl alerts says from which node and why. Mend that, then hactl alerts test {{ $labels.alert }}.'

      - alert: HaMetricsMissing
        expr: up{instance=~".*:9664"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'had on {{ $labels.instance }} tells no metrics'
          description: 'Look whether the machine is on, systemctl status had there, and whether a firewall lets the port through.'
