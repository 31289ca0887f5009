# Tests of alerts.yml: promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  # Recorded from a cluster of three: after a minute alice dies, which runs web, while its BMC refuses the password of
  # the others. Five minutes later the password is right again; alice is fenced, web starts on bob, alice comes back.
  - interval: 15s
    input_series:
      - series: 'up{instance="127.0.1.1:9664",job="ha"}'
        values: '1+0x3 0+0x22 1+0x3'
      - series: 'up{instance="127.0.1.2:9664",job="ha"}'
        values: '1+0x30'
      - series: 'up{instance="127.0.1.3:9664",job="ha"}'
        values: '1+0x30'
      - series: 'ha_cluster_corosync_quorate{instance="127.0.1.1:9664",job="ha"}'
        values: '1+0x3 stale _x22 1+0x3'
      - series: 'ha_cluster_corosync_quorate{instance="127.0.1.2:9664",job="ha"}'
        values: '1+0x30'
      - series: 'ha_cluster_corosync_quorate{instance="127.0.1.3:9664",job="ha"}'
        values: '1+0x30'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.1:9664",job="ha",node="alice",status="online"}'
        values: '1+0x3 stale _x22 1+0x3'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.1:9664",job="ha",node="alice",status="unclean"}'
        values: '0+0x3 stale _x22 0+0x3'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.1:9664",job="ha",node="bob",status="online"}'
        values: '1+0x3 stale _x22 1+0x3'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.1:9664",job="ha",node="bob",status="unclean"}'
        values: '0+0x3 stale _x22 0+0x3'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.2:9664",job="ha",node="alice",status="online"}'
        values: '1+0x3 0+0x22 1+0x3'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.2:9664",job="ha",node="alice",status="unclean"}'
        values: '0+0x3 1+0x20 0+0x5'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.2:9664",job="ha",node="bob",status="online"}'
        values: '1+0x30'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.2:9664",job="ha",node="bob",status="unclean"}'
        values: '0+0x30'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.3:9664",job="ha",node="alice",status="online"}'
        values: '1+0x3 0+0x22 1+0x3'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.3:9664",job="ha",node="alice",status="unclean"}'
        values: '0+0x3 1+0x20 0+0x5'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.3:9664",job="ha",node="bob",status="online"}'
        values: '1+0x30'
      - series: 'ha_cluster_pacemaker_nodes{instance="127.0.1.3:9664",job="ha",node="bob",status="unclean"}'
        values: '0+0x30'
      - series: 'had_resource_down{instance="127.0.1.1:9664",job="ha",resource="vm"}'
        values: '0+0x3 stale _x22 0+0x3'
      - series: 'had_resource_down{instance="127.0.1.1:9664",job="ha",resource="web"}'
        values: '0+0x3 stale _x22 0+0x3'
      - series: 'had_resource_down{instance="127.0.1.2:9664",job="ha",resource="vm"}'
        values: '0+0x30'
      - series: 'had_resource_down{instance="127.0.1.2:9664",job="ha",resource="web"}'
        values: '0+0x3 1+0x20 0+0x5'
      - series: 'had_resource_down{instance="127.0.1.3:9664",job="ha",resource="vm"}'
        values: '0+0x30'
      - series: 'had_resource_down{instance="127.0.1.3:9664",job="ha",resource="web"}'
        values: '0+0x3 1+0x20 0+0x5'
      - series: 'had_history_entries_total{instance="127.0.1.1:9664",job="ha",kind="fence-failed"}'
        values: '0+0x3 stale _x22 0+0x3'
      - series: 'had_history_entries_total{instance="127.0.1.2:9664",job="ha",kind="fence-failed"}'
        values: '0+0x7 1+0x3 2+0x3 3+0x4 4+0x9'
      - series: 'had_history_entries_total{instance="127.0.1.3:9664",job="ha",kind="fence-failed"}'
        values: '0+0x7 1+0x3 2+0x3 3+0x4 4+0x9'
      - series: 'had_fence_check_success{by="bob",device="alice-bmc",instance="127.0.1.1:9664",job="ha",node="alice"}'
        values: '1+0x3 stale _x22 1+0x3'
      - series: 'had_fence_check_success{by="bob",device="alice-bmc",instance="127.0.1.2:9664",job="ha",node="alice"}'
        values: '1+0x3 0+0x20 1+0x5'
      - series: 'had_fence_check_success{by="bob",device="alice-bmc",instance="127.0.1.3:9664",job="ha",node="alice"}'
        values: '1+0x3 0+0x20 1+0x5'
      - series: 'had_fence_check_success{by="carol",device="alice-bmc",instance="127.0.1.1:9664",job="ha",node="alice"}'
        values: '1+0x3 stale _x22 1+0x3'
      - series: 'had_fence_check_success{by="carol",device="alice-bmc",instance="127.0.1.2:9664",job="ha",node="alice"}'
        values: '1+0x30'
      - series: 'had_fence_check_success{by="carol",device="alice-bmc",instance="127.0.1.3:9664",job="ha",node="alice"}'
        values: '1+0x30'
      - series: 'had_fence_check_timestamp_seconds{by="bob",device="alice-bmc",instance="127.0.1.1:9664",job="ha",node="alice"}'
        values: '-11+0x3 stale _x22 365+0x3'
      - series: 'had_fence_check_timestamp_seconds{by="bob",device="alice-bmc",instance="127.0.1.2:9664",job="ha",node="alice"}'
        values: '-11+0x3 50+0x20 365+0x5'
      - series: 'had_fence_check_timestamp_seconds{by="bob",device="alice-bmc",instance="127.0.1.3:9664",job="ha",node="alice"}'
        values: '-11+0x3 50+0x20 365+0x5'
      - series: 'had_fence_check_timestamp_seconds{by="carol",device="alice-bmc",instance="127.0.1.1:9664",job="ha",node="alice"}'
        values: '-9+0x3 stale _x22 -9+0x3'
      - series: 'had_fence_check_timestamp_seconds{by="carol",device="alice-bmc",instance="127.0.1.2:9664",job="ha",node="alice"}'
        values: '-9+0x30'
      - series: 'had_fence_check_timestamp_seconds{by="carol",device="alice-bmc",instance="127.0.1.3:9664",job="ha",node="alice"}'
        values: '-9+0x30'
      - series: 'had_link_up{address="127.0.1.1",instance="127.0.1.2:9664",job="ha",link="0",peer="alice"}'
        values: '1+0x3 0+0x22 1+0x3'
      - series: 'had_link_up{address="127.0.1.1",instance="127.0.1.3:9664",job="ha",link="0",peer="alice"}'
        values: '1+0x3 0+0x22 1+0x3'
      - series: 'had_link_up{address="127.0.2.1",instance="127.0.1.2:9664",job="ha",link="1",peer="alice"}'
        values: '1+0x3 0+0x22 1+0x3'
      - series: 'had_link_up{address="127.0.2.1",instance="127.0.1.3:9664",job="ha",link="1",peer="alice"}'
        values: '1+0x3 0+0x22 1+0x3'
      - series: 'had_build_info{instance="127.0.1.2:9664",job="ha",node="alice",version="1.0.0"}'
        values: '1+0x3 stale _x22 1+0x3'
      - series: 'had_build_info{instance="127.0.1.2:9664",job="ha",node="bob",version="1.0.0"}'
        values: '1+0x30'
      - series: 'had_build_info{instance="127.0.1.2:9664",job="ha",node="carol",version="1.0.0"}'
        values: '1+0x30'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 45s
      - expr: ALERTS{alertstate="firing"}
        eval_time: 5m
        exp_samples:
          - {labels: 'ALERTS{alertstate="firing",alertname="HaNodeLost",severity="critical",job="ha",node="alice"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaFencingFailed",severity="critical",job="ha"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaResourceDown",severity="critical",job="ha",resource="web"}', value: 1}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 7m30s
        exp_samples:
          - {labels: 'ALERTS{alertstate="firing",alertname="HaFencingFailed",severity="critical",job="ha"}', value: 1}

  # Made up, a case for each of the other alerts.
  - interval: 1m
    input_series:
      - series: 'ha_cluster_corosync_quorate{job="ha",instance="a"}'
        values: '1+0x70'
      - series: 'ha_cluster_corosync_quorate{job="ha",instance="b"}'
        values: '0+0x70'
      - series: 'ha_cluster_pacemaker_nodes{job="ha",instance="a",node="b",status="online"}'
        values: '0+0x70'
      - series: 'had_fence_check_success{job="ha",instance="a",node="b",device="b-bmc",by="a"}'
        values: '1+0x70'
      - series: 'had_fence_check_timestamp_seconds{job="ha",instance="a",node="b",device="b-bmc",by="a"}'
        values: '-90000+0x70'
      - series: 'ha_cluster_pacemaker_resources{job="ha",instance="a",node="a",resource="db",status="failed"}'
        values: '1+0x70'
      - series: 'ha_cluster_pacemaker_fail_count{job="ha",instance="a",node="a",resource="db"}'
        values: '3+0x70'
      - series: 'ha_cluster_pacemaker_migration_threshold{job="ha",instance="a",node="a",resource="db"}'
        values: '3+0x70'
      - series: 'had_link_up{job="ha",instance="a",peer="c",link="0",address="10.0.0.3"}'
        values: '1+0x70'
      - series: 'had_link_up{job="ha",instance="a",peer="c",link="1",address="10.0.1.3"}'
        values: '0+0x70'
      - series: 'ha_cluster_drbd_resources{job="ha",instance="a",resource="r0",role="Secondary",volume="0",disk_state="outdated"}'
        values: '1+0x70'
      - series: 'ha_cluster_drbd_split_brain{job="ha",instance="a",resource="r0",volume="0"}'
        values: '1+0x70'
      - series: 'had_override_set_timestamp_seconds{job="ha",instance="a",kind="standby",override="standby/b",author="anna@a"}'
        values: '-90000+0x70'
      - series: 'had_override_set_timestamp_seconds{job="ha",instance="a",kind="ticket",override="ticket/site",author="anna@a"}'
        values: '-90000+0x70'
      - series: 'had_build_info{job="ha",instance="a",node="a",version="1.1"}'
        values: '1+0x70'
      - series: 'had_build_info{job="ha",instance="a",node="b",version="1.2"}'
        values: '1+0x70'
      - series: 'up{job="ha",instance="b:9664"}'
        values: '0+0x70'
      - series: 'had_alert_failing_nodes{job="ha",instance="a",alert="pager"}'
        values: '1+0x70'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 65m
        exp_samples:
          - {labels: 'ALERTS{alertstate="firing",alertname="HaQuorumLost",severity="critical",job="ha",instance="b"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaNodeAway",severity="warning",job="ha",node="b"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaFencingNotProven",severity="warning",job="ha",node="b",device="b-bmc"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaResourceFailed",severity="critical",job="ha",resource="db",status="failed"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaResourceBarred",severity="warning",job="ha",node="a",resource="db"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaLinkDown",severity="warning",job="ha",instance="a",peer="c",link="1",address="10.0.1.3"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaReplicaBehind",severity="warning",job="ha",instance="a",resource="r0",role="Secondary",volume="0",disk_state="outdated"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaSplitBrain",severity="critical",job="ha",resource="r0"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaOverrideForgotten",severity="warning",job="ha",override="standby/b",author="anna@a"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaVersionsDiffer",severity="warning",job="ha"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaMetricsMissing",severity="warning",job="ha",instance="b:9664"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaRecipientFails",severity="warning",job="ha",alert="pager"}', value: 1}

  # The survivor of two nodes cannot fence its peer. In the second cluster, another node has quorum.
  - interval: 15s
    input_series:
      - series: 'ha_cluster_corosync_quorate{job="two",instance="b"}'
        values: '0+0x10'
      - series: 'had_service_down{job="two",instance="b",service="web"}'
        values: '1+0x10'
      - series: 'ha_cluster_corosync_quorate{job="three",instance="a"}'
        values: '1+0x10'
      - series: 'had_service_down{job="three",instance="c",service="web"}'
        values: '1+0x10'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing",alertname="HaServiceDownWithoutQuorum"}
        eval_time: 2m
        exp_samples:
          - {labels: 'ALERTS{alertstate="firing",alertname="HaServiceDownWithoutQuorum",severity="critical",job="two",service="web"}', value: 1}

  # Hardware faults. A healthy or unknown component raises no alert.
  - interval: 1m
    input_series:
      - series: 'had_hardware_condition{job="ha",node="a",component="fan",sensor="F1"}'
        values: '2+0x20'
      - series: 'had_hardware_condition{job="ha",node="a",component="fan",sensor="F2"}'
        values: '1+0x20'
      - series: 'had_hardware_condition{job="ha",node="a",component="fan",sensor="F3"}'
        values: '0+0x20'
      - series: 'had_hardware_condition{job="ha",node="a",component="fan",sensor="F4"}'
        values: '-1+0x20'
      - series: 'had_hardware_unreadable_sources{job="ha",node="b"}'
        values: '1+0x20'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing",alertname=~"HaHardware.*"}
        eval_time: 18m
        exp_samples:
          - {labels: 'ALERTS{alertstate="firing",alertname="HaHardwareCritical",severity="critical",job="ha",node="a",component="fan",sensor="F1"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaHardwareWarning",severity="warning",job="ha",node="a",component="fan",sensor="F2"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaHardwareUnreadable",severity="warning",job="ha",node="b"}', value: 1}

  # Every problem causes an alert. Two nodes that report the same problem cause one alert.
  - interval: 1m
    input_series:
      - series: 'had_problem{job="ha",instance="a",code="volume-half-written",resource="db"}'
        values: '1+0x10'
      - series: 'had_problem{job="ha",instance="a",code="backup-missed",resource="web"}'
        values: '1+0x10'
      - series: 'had_problem{job="ha",instance="a",code="last-backup-failed",node="b"}'
        values: '1+0x10'
      - series: 'had_problem{job="ha",instance="a",code="restore-test-failed",resource="web"}'
        values: '1+0x10'
      - series: 'had_problem{job="ha",instance="a",code="snapshot-lost",resource="web"}'
        values: '1+0x10'
      - series: 'had_problem{job="ha",instance="a",code="backup-repository-damaged"}'
        values: '1+0x10'
      - series: 'had_problem{job="ha",instance="a",code="snapshot-old",resource="web"}'
        values: '1+0x10'
      - series: 'had_problem{job="ha",instance="a",code="from-a-later-version"}'
        values: '1+0x10'
      - series: 'had_problem{job="ha",instance="b",code="backup-missed",resource="web"}'
        values: '1+0x10'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertstate="firing",alertname="HaProblem",code="volume-half-written",severity="critical",job="ha",resource="db"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaProblem",code="backup-missed",severity="warning",job="ha",resource="web"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaProblem",code="last-backup-failed",severity="warning",job="ha",node="b"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaProblem",severity="warning",job="ha",code="backup-repository-damaged"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaProblem",code="restore-test-failed",severity="warning",job="ha",resource="web"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaProblem",severity="warning",job="ha",resource="web",code="snapshot-lost"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaProblem",severity="warning",job="ha",resource="web",code="snapshot-old"}', value: 1}
          - {labels: 'ALERTS{alertstate="firing",alertname="HaProblem",severity="warning",job="ha",code="from-a-later-version"}', value: 1}

  # Only a "no" causes an alert.
  - interval: 1m
    input_series:
      - series: 'had_vm_verdict{job="ha",instance="a",vm="web",question="failover",result="no"}'
        values: '1+0x70'
      - series: 'had_vm_verdict{job="ha",instance="a",vm="web",question="restore",result="no"}'
        values: '0+0x70'
      - series: 'had_vm_verdict{job="ha",instance="a",vm="web",question="restore",result="not_verified"}'
        values: '1+0x70'
      - series: 'had_vm_verdict{job="ha",instance="a",vm="web",question="alerts",result="no"}'
        values: '1+0x70'
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 65m
        exp_samples:
          - {labels: 'ALERTS{alertstate="firing",alertname="HaVmNotProtected",severity="warning",job="ha",vm="web",question="failover"}', value: 1}
