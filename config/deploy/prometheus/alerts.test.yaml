# Tests that each alert fires, and none on a healthy installation: promtool test rules alerts.test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: a healthy installation is silent
    interval: 1m
    input_series:
      - { series: 'up{job="tallygate",instance="a:8081"}', values: '1x90' }
      - { series: 'tallygate_ready{instance="a:8081"}', values: '1x90' }
      - { series: 'tallygate_callbacks_total{endpoint="s",answer="acknowledged"}', values: '0+500x90' }
      - { series: 'tallygate_callbacks_shed_total{cause="database"}', values: '3x90' }
      - { series: 'tallygate_ack_time_seconds_bucket{le="0.05"}', values: '0+500x90' }
      - { series: 'tallygate_ack_time_seconds_bucket{le="1"}', values: '0+500x90' }
      - { series: 'tallygate_ack_time_seconds_bucket{le="+Inf"}', values: '0+500x90' }
      - { series: 'tallygate_endpoint_refusing{endpoint="s"}', values: '0x90' }
      - { series: 'tallygate_conflicts_total{endpoint="s"}', values: '4x90' }
      - { series: 'tallygate_work_total{route="r",outcome="done"}', values: '0+500x90' }
      - { series: 'tallygate_work_total{route="r",outcome="failed"}', values: '7x90' }
      - { series: 'tallygate_work_delay_seconds_sum{route="r"}', values: '0+50x90' }
      - { series: 'tallygate_work_delay_seconds_count{route="r"}', values: '0+500x90' }
      - { series: 'tallygate_queue_oldest_seconds{route="r"}', values: '2x90' }
      - { series: 'tallygate_breaker_open{route="r"}', values: '0x90' }
      - { series: 'tallygate_route_alarm{route="r"}', values: '0x90' }
      - { series: 'tallygate_lane_paused{route="r"}', values: '0x90' }
      - { series: 'tallygate_handler_reading{route="r",reading="consumers"}', values: '2x90' }
      - { series: 'tallygate_handler_reading{route="r",reading="retrying"}', values: '5x90' }
      - { series: 'tallygate_commit_unknown_total', values: '1x90' }
      - { series: 'tallygate_pool_waiting{instance="a:8081"}', values: '0x90' }
      - { series: 'tallygate_clock_skew_seconds{instance="a:8081"}', values: '0.01x90' }
      - { series: 'tallygate_http_event_loop_lag_seconds{instance="a:8081",listener="callbacks"}', values: '0.002x90' }
      - { series: 'tallygate_config_drift', values: '0x90' }
      - { series: 'tallygate_key_expires_seconds{endpoint="s",key="k",slot="secrets[0]"}', values: '40000000x90' }
      - { series: 'tallygate_http_certificate_expiry_timestamp_seconds{instance="a:8081",listener="callbacks"}', values: '9999999999x90' }
      - { series: 'tallygate_discrepancies_open', values: '0x90' }
      - { series: 'tallygate_gap_found_total', values: '0x90' }
      - { series: 'tallygate_illegal_moves_total', values: '0x90' }
    alert_rule_test:
      - { eval_time: 80m, alertname: TallygateDown }
      - { eval_time: 80m, alertname: TallygateNotReady }
      - { eval_time: 80m, alertname: TallygateCallbacksNotStored }
      - { eval_time: 80m, alertname: TallygateAckSlow }
      - { eval_time: 80m, alertname: TallygateNoTraffic }
      - { eval_time: 80m, alertname: TallygateEndpointRefusesEverything }
      - { eval_time: 80m, alertname: TallygateEventConflict }
      - { eval_time: 80m, alertname: TallygateEventQuarantined }
      - { eval_time: 80m, alertname: TallygateProviderFault }
      - { eval_time: 80m, alertname: TallygateRefusedNotRecorded }
      - { eval_time: 80m, alertname: TallygateFailedTaskRatio }
      - { eval_time: 80m, alertname: TallygateWorkDelay }
      - { eval_time: 80m, alertname: TallygateBacklogAge }
      - { eval_time: 80m, alertname: TallygateReceiverAway }
      - { eval_time: 80m, alertname: TallygateRouteMisconfigured }
      - { eval_time: 80m, alertname: TallygateLanePaused }
      - { eval_time: 80m, alertname: TallygateEarlyOverdue }
      - { eval_time: 80m, alertname: TallygateEffectMissing }
      - { eval_time: 80m, alertname: TallygateCallsAbandoned }
      - { eval_time: 80m, alertname: TallygateUnknownRoute }
      - { eval_time: 80m, alertname: TallygateConsumersGone }
      - { eval_time: 80m, alertname: TallygateDelayQueueGrows }
      - { eval_time: 80m, alertname: TallygateIllegalMove }
      - { eval_time: 80m, alertname: TallygateLeasesTakenOver }
      - { eval_time: 80m, alertname: TallygateCommitUnknown }
      - { eval_time: 80m, alertname: TallygateDatabaseFailing }
      - { eval_time: 80m, alertname: TallygateDatabaseSlow }
      - { eval_time: 80m, alertname: TallygateClockSkew }
      - { eval_time: 80m, alertname: TallygateEventLoopLag }
      - { eval_time: 80m, alertname: TallygateConfigDrift }
      - { eval_time: 80m, alertname: TallygateKeyEnds }
      - { eval_time: 80m, alertname: TallygateCertificateEnds }
      - { eval_time: 80m, alertname: TallygateSagaDeadLetter }
      - { eval_time: 80m, alertname: TallygateSagaRolledBack }
      - { eval_time: 80m, alertname: TallygateGapFound }
      - { eval_time: 80m, alertname: TallygateDiscrepanciesOpen }
      - { eval_time: 80m, alertname: TallygateAlertsNotDelivered }
  - name: TallygateDown
    interval: 1m
    input_series:
      - { series: 'up{job="tallygate",instance="a:8081"}', values: '1 0x10' }
    alert_rule_test:
      - eval_time: 3m
        alertname: TallygateDown
        exp_alerts:
          - exp_labels: { job: 'tallygate', instance: 'a:8081', severity: 'critical' }
            exp_annotations:
              summary: "a:8081 is unreachable."
              summary_zh: "a:8081 无法访问。"
              runbook_url: "config/docs/en/runbooks/nodes.md#node-down"
              runbook_url_zh: "config/docs/zh/runbooks/nodes.md#node-down"
  - name: TallygateDown when the last pod is gone
    interval: 1m
    input_series:
      - { series: 'up{job="tallygate",instance="a:8081"}', values: '1 stale' }
    alert_rule_test:
      - eval_time: 3m
        alertname: TallygateDown
        exp_alerts:
          - exp_labels: { job: 'tallygate', severity: 'critical' }
            exp_annotations:
              summary: "Every node is unreachable."
              summary_zh: "所有节点均无法访问。"
              runbook_url: "config/docs/en/runbooks/nodes.md#node-down"
              runbook_url_zh: "config/docs/zh/runbooks/nodes.md#node-down"
  - name: TallygateNotReady
    interval: 1m
    input_series:
      - { series: 'tallygate_ready{instance="a:8081"}', values: '1 0x10' }
    alert_rule_test:
      - eval_time: 5m
        alertname: TallygateNotReady
        exp_alerts:
          - exp_labels: { instance: 'a:8081', severity: 'critical' }
            exp_annotations:
              summary: "a:8081 is not ready: it is waiting for its database or draining."
              summary_zh: "a:8081 未就绪：正在等待数据库或正在排空。"
              runbook_url: "config/docs/en/runbooks/database.md#not-ready"
              runbook_url_zh: "config/docs/zh/runbooks/database.md#not-ready"
  - name: TallygateCallbacksNotStored
    interval: 1m
    input_series:
      - { series: 'tallygate_callbacks_shed_total{cause="database"}', values: '0+10x90' }
      - { series: 'tallygate_callbacks_total{endpoint="s",answer="acknowledged"}', values: '0+500x90' }
    alert_rule_test:
      - eval_time: 10m
        alertname: TallygateCallbacksNotStored
        exp_alerts:
          - exp_labels: { severity: 'critical' }
            exp_annotations:
              summary: "Over 1 % of webhooks in five minutes, or 0.2 % in an hour, got 503 instead of being stored."
              summary_zh: "五分钟内超过 1%（或一小时内超过 0.2%）的回调未能落库，被要求重发。"
              runbook_url: "config/docs/en/runbooks/database.md#callbacks-not-stored"
              runbook_url_zh: "config/docs/zh/runbooks/database.md#callbacks-not-stored"
  - name: TallygateAckSlow
    interval: 1m
    input_series:
      - { series: 'tallygate_ack_time_seconds_bucket{le="1"}', values: '0+50x90' }
      - { series: 'tallygate_ack_time_seconds_bucket{le="2"}', values: '0+100x90' }
      - { series: 'tallygate_ack_time_seconds_bucket{le="+Inf"}', values: '0+100x90' }
    alert_rule_test:
      - eval_time: 20m
        alertname: TallygateAckSlow
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "The p99 acknowledgement latency is 1.98s."
              summary_zh: "应答延迟 p99 为 1.98s。"
              runbook_url: "config/docs/en/runbooks/database.md#ack-slow"
              runbook_url_zh: "config/docs/zh/runbooks/database.md#ack-slow"
  - name: TallygateEndpointRefusesEverything
    interval: 1m
    input_series:
      - { series: 'tallygate_endpoint_refusing{endpoint="s"}', values: '1x10' }
    alert_rule_test:
      - eval_time: 2m
        alertname: TallygateEndpointRefusesEverything
        exp_alerts:
          - exp_labels: { endpoint: 's', severity: 'critical' }
            exp_annotations:
              summary: "Endpoint s rejects every webhook."
              summary_zh: "端点 s 拒绝了全部回调。"
              runbook_url: "config/docs/en/runbooks/webhooks.md#endpoint-refuses-everything"
              runbook_url_zh: "config/docs/zh/runbooks/webhooks.md#endpoint-refuses-everything"
  - name: TallygateEventConflict
    interval: 1m
    input_series:
      - { series: 'tallygate_conflicts_total{endpoint="s"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateEventConflict
        exp_alerts:
          - exp_labels: { endpoint: 's', severity: 'warning' }
            exp_annotations:
              summary: "An event id of s arrived again with different content."
              summary_zh: "s 同一事件 ID 内容不同。"
              runbook_url: "config/docs/en/runbooks/webhooks.md#event-conflict"
              runbook_url_zh: "config/docs/zh/runbooks/webhooks.md#event-conflict"
  - name: TallygateEventQuarantined
    interval: 1m
    input_series:
      - { series: 'tallygate_quarantined_total{endpoint="s"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateEventQuarantined
        exp_alerts:
          - exp_labels: { endpoint: 's', severity: 'warning' }
            exp_annotations:
              summary: "The database rejected the values of an event from s."
              summary_zh: "数据库无法存入 s 的一个事件。"
              runbook_url: "config/docs/en/runbooks/webhooks.md#event-quarantined"
              runbook_url_zh: "config/docs/zh/runbooks/webhooks.md#event-quarantined"
  - name: TallygateProviderFault
    interval: 1m
    input_series:
      - { series: 'tallygate_provider_faults_total{endpoint="s"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateProviderFault
        exp_alerts:
          - exp_labels: { endpoint: 's', severity: 'warning' }
            exp_annotations:
              summary: "Unexpected error while reading a webhook for s: a bug."
              summary_zh: "读取 s 的回调时出现意外错误：程序缺陷。"
              runbook_url: "config/docs/en/runbooks/webhooks.md#provider-fault"
              runbook_url_zh: "config/docs/zh/runbooks/webhooks.md#provider-fault"
  - name: TallygateRefusedNotRecorded
    interval: 1m
    input_series:
      - { series: 'tallygate_rejected_dropped_total', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateRefusedNotRecorded
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "Rejected webhooks could not be stored, so they cannot be diagnosed or re-verified."
              summary_zh: "被拒请求未能记录，事后无法诊断或重新验签。"
              runbook_url: "config/docs/en/runbooks/webhooks.md#refused-not-recorded"
              runbook_url_zh: "config/docs/zh/runbooks/webhooks.md#refused-not-recorded"
  - name: TallygateFailedTaskRatio
    interval: 1m
    input_series:
      - { series: 'tallygate_work_total{route="r",outcome="failed"}', values: '0+2x90' }
      - { series: 'tallygate_work_total{route="r",outcome="done"}', values: '0+50x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateFailedTaskRatio
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'critical' }
            exp_annotations:
              summary: "More than 1 % of the finished tasks on route r failed."
              summary_zh: "路由 r 结束的任务中失败超过 1%。"
              runbook_url: "config/docs/en/runbooks/deliveries.md#failed-task-ratio"
              runbook_url_zh: "config/docs/zh/runbooks/deliveries.md#failed-task-ratio"
  - name: TallygateWorkDelay
    interval: 1m
    input_series:
      - { series: 'tallygate_work_delay_seconds_sum{route="r"}', values: '0+120x90' }
      - { series: 'tallygate_work_delay_seconds_count{route="r"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateWorkDelay
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'warning' }
            exp_annotations:
              summary: "Delivery on route r takes 2m 0s on average."
              summary_zh: "路由 r 从回调到完成平均耗时 2m 0s。"
              runbook_url: "config/docs/en/runbooks/backlog.md#work-delay"
              runbook_url_zh: "config/docs/zh/runbooks/backlog.md#work-delay"
  - name: TallygateBacklogAge
    interval: 1m
    input_series:
      - { series: 'tallygate_queue_oldest_seconds{route="r"}', values: '400x10' }
    alert_rule_test:
      - eval_time: 2m
        alertname: TallygateBacklogAge
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'critical' }
            exp_annotations:
              summary: "A due task of route r has waited 6m 40s."
              summary_zh: "路由 r 的到期任务已等待 6m 40s。"
              runbook_url: "config/docs/en/runbooks/backlog.md#backlog-age"
              runbook_url_zh: "config/docs/zh/runbooks/backlog.md#backlog-age"
  - name: TallygateReceiverAway
    interval: 1m
    input_series:
      - { series: 'tallygate_breaker_open{route="r"}', values: '1x10' }
    alert_rule_test:
      - eval_time: 5m
        alertname: TallygateReceiverAway
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'warning' }
            exp_annotations:
              summary: "The circuit breaker of route r is open."
              summary_zh: "路由 r 的熔断器已打开。"
              runbook_url: "config/docs/en/runbooks/deliveries.md#receiver-away"
              runbook_url_zh: "config/docs/zh/runbooks/deliveries.md#receiver-away"
  - name: TallygateRouteMisconfigured
    interval: 1m
    input_series:
      - { series: 'tallygate_route_alarm{route="r"}', values: '1x10' }
    alert_rule_test:
      - eval_time: 2m
        alertname: TallygateRouteMisconfigured
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'critical' }
            exp_annotations:
              summary: "The receiver of route r responds with 401, 403 or 404."
              summary_zh: "路由 r 的接收方返回 401、403 或 404。"
              runbook_url: "config/docs/en/runbooks/deliveries.md#route-misconfigured"
              runbook_url_zh: "config/docs/zh/runbooks/deliveries.md#route-misconfigured"
  - name: TallygateLanePaused
    interval: 1m
    input_series:
      - { series: 'tallygate_lane_paused{route="r"}', values: '1x20' }
    alert_rule_test:
      - eval_time: 15m
        alertname: TallygateLanePaused
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'warning' }
            exp_annotations:
              summary: "Route r is paused."
              summary_zh: "路由 r 已暂停。"
              runbook_url: "config/docs/en/runbooks/deliveries.md#lane-paused"
              runbook_url_zh: "config/docs/zh/runbooks/deliveries.md#lane-paused"
  - name: TallygateEarlyOverdue
    interval: 1m
    input_series:
      - { series: 'tallygate_early_overdue_total{route="r"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateEarlyOverdue
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'warning' }
            exp_annotations:
              summary: "The receiver of route r still lacks some orders after early.deadline."
              summary_zh: "路由 r 的接收方在 early.deadline 之后仍找不到订单。"
              runbook_url: "config/docs/en/runbooks/deliveries.md#early-overdue"
              runbook_url_zh: "config/docs/zh/runbooks/deliveries.md#early-overdue"
  - name: TallygateEffectMissing
    interval: 1m
    input_series:
      - { series: 'tallygate_probe_total{route="r",answer="not-applied"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateEffectMissing
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'critical' }
            exp_annotations:
              summary: "The receiver of route r reported success for a task that it has not applied."
              summary_zh: "路由 r 的接收方报告成功，但任务并未生效。"
              runbook_url: "config/docs/en/runbooks/deliveries.md#effect-missing"
              runbook_url_zh: "config/docs/zh/runbooks/deliveries.md#effect-missing"
  - name: TallygateCallsAbandoned
    interval: 1m
    input_series:
      - { series: 'tallygate_work_abandoned_total{route="r"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateCallsAbandoned
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'warning' }
            exp_annotations:
              summary: "Calls of route r exceeded run-max."
              summary_zh: "路由 r 的调用超过运行上限未返回。"
              runbook_url: "config/docs/en/runbooks/backlog.md#calls-abandoned"
              runbook_url_zh: "config/docs/zh/runbooks/backlog.md#calls-abandoned"
  - name: TallygateUnknownRoute
    interval: 1m
    input_series:
      - { series: 'tallygate_queue_unknown_route{route="r"}', values: '3x20' }
    alert_rule_test:
      - eval_time: 15m
        alertname: TallygateUnknownRoute
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'warning' }
            exp_annotations:
              summary: "Tasks of route r are waiting, but the route is not configured."
              summary_zh: "路由 r 有任务等待，但配置中没有该路由。"
              runbook_url: "config/docs/en/runbooks/backlog.md#unknown-route"
              runbook_url_zh: "config/docs/zh/runbooks/backlog.md#unknown-route"
  - name: TallygateConsumersGone
    interval: 1m
    input_series:
      - { series: 'tallygate_handler_reading{route="r",reading="consumers"}', values: '0x20' }
    alert_rule_test:
      - eval_time: 8m
        alertname: TallygateConsumersGone
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'critical' }
            exp_annotations:
              summary: "The queue of route r has no consumer."
              summary_zh: "路由 r 的队列没有消费者。"
              runbook_url: "config/docs/en/runbooks/backlog.md#consumers-gone"
              runbook_url_zh: "config/docs/zh/runbooks/backlog.md#consumers-gone"
  - name: TallygateDelayQueueGrows
    interval: 1m
    input_series:
      - { series: 'tallygate_handler_reading{route="r",reading="retrying"}', values: '2000+10x90' }
    alert_rule_test:
      - eval_time: 60m
        alertname: TallygateDelayQueueGrows
        exp_alerts:
          - exp_labels: { route: 'r', severity: 'warning' }
            exp_annotations:
              summary: "The delay queue of route r holds 2.6k messages and is growing."
              summary_zh: "路由 r 的延迟队列积压 2.6k 条且持续增长。"
              runbook_url: "config/docs/en/runbooks/backlog.md#delay-queue-grows"
              runbook_url_zh: "config/docs/zh/runbooks/backlog.md#delay-queue-grows"
  - name: TallygateIllegalMove
    interval: 1m
    input_series:
      - { series: 'tallygate_illegal_moves_total', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateIllegalMove
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "A forbidden status transition was blocked. This is a bug."
              summary_zh: "出现状态机禁止的变更：程序缺陷。"
              runbook_url: "config/docs/en/runbooks/integrity.md#illegal-move"
              runbook_url_zh: "config/docs/zh/runbooks/integrity.md#illegal-move"
  - name: TallygateLeasesTakenOver
    interval: 1m
    input_series:
      - { series: 'tallygate_leases_taken_over_total', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateLeasesTakenOver
        exp_alerts:
          - exp_labels: { severity: 'notice' }
            exp_annotations:
              summary: "Leases of a node that died or paused were taken over."
              summary_zh: "已接管宕机或停顿节点的租约。"
              runbook_url: "config/docs/en/runbooks/nodes.md#leases-taken-over"
              runbook_url_zh: "config/docs/zh/runbooks/nodes.md#leases-taken-over"
  - name: TallygateCommitUnknown
    interval: 1m
    input_series:
      - { series: 'tallygate_commit_unknown_total', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateCommitUnknown
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "10 commits in ten minutes initially had an unknown outcome."
              summary_zh: "十分钟内有 10 次提交结果一度未知。"
              runbook_url: "config/docs/en/runbooks/database.md#commit-unknown"
              runbook_url_zh: "config/docs/zh/runbooks/database.md#commit-unknown"
  - name: TallygateDatabaseFailing
    interval: 1m
    input_series:
      - { series: 'tallygate_work_store_failures_total{instance="a:8081",loop="claim",kind="unavailable"}', values: '0+2x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateDatabaseFailing
        exp_alerts:
          - exp_labels: { instance: 'a:8081', severity: 'warning' }
            exp_annotations:
              summary: "Worker queries on a:8081 are failing."
              summary_zh: "a:8081 的工作线程查询数据库失败。"
              runbook_url: "config/docs/en/runbooks/database.md#database-failing"
              runbook_url_zh: "config/docs/zh/runbooks/database.md#database-failing"
  - name: TallygateDatabaseSlow
    interval: 1m
    input_series:
      - { series: 'tallygate_pool_waiting{instance="a:8081"}', values: '3x20' }
    alert_rule_test:
      - eval_time: 8m
        alertname: TallygateDatabaseSlow
        exp_alerts:
          - exp_labels: { instance: 'a:8081', severity: 'warning' }
            exp_annotations:
              summary: "Threads of a:8081 wait for a database connection."
              summary_zh: "a:8081 的线程在等待数据库连接。"
              runbook_url: "config/docs/en/runbooks/database.md#database-slow"
              runbook_url_zh: "config/docs/zh/runbooks/database.md#database-slow"
  - name: TallygateClockSkew
    interval: 1m
    input_series:
      - { series: 'tallygate_clock_skew_seconds{instance="a:8081"}', values: '-3x20' }
    alert_rule_test:
      - eval_time: 5m
        alertname: TallygateClockSkew
        exp_alerts:
          - exp_labels: { instance: 'a:8081', severity: 'warning' }
            exp_annotations:
              summary: "The clock of a:8081 is 3s off the database."
              summary_zh: "a:8081 时钟与数据库相差 3s。"
              runbook_url: "config/docs/en/runbooks/nodes.md#clock-skew"
              runbook_url_zh: "config/docs/zh/runbooks/nodes.md#clock-skew"
  - name: TallygateEventLoopLag
    interval: 1m
    input_series:
      - { series: 'tallygate_http_event_loop_lag_seconds{instance="a:8081",listener="callbacks"}', values: '1x20' }
    alert_rule_test:
      - eval_time: 5m
        alertname: TallygateEventLoopLag
        exp_alerts:
          - exp_labels: { instance: 'a:8081', listener: 'callbacks', severity: 'warning' }
            exp_annotations:
              summary: "Event loops of a:8081 are 1s late."
              summary_zh: "a:8081 的事件循环延迟 1s。"
              runbook_url: "config/docs/en/runbooks/nodes.md#event-loop-lag"
              runbook_url_zh: "config/docs/zh/runbooks/nodes.md#event-loop-lag"
  - name: TallygateConfigDrift
    interval: 1m
    input_series:
      - { series: 'tallygate_config_drift', values: '1x30' }
    alert_rule_test:
      - eval_time: 20m
        alertname: TallygateConfigDrift
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "Gateways run with different configurations."
              summary_zh: "各网关配置不一致。"
              runbook_url: "config/docs/en/runbooks/nodes.md#config-drift"
              runbook_url_zh: "config/docs/zh/runbooks/nodes.md#config-drift"
  - name: TallygateKeyEnds
    interval: 1m
    input_series:
      - { series: 'tallygate_key_expires_seconds{endpoint="s",key="k",slot="secrets[0]"}', values: '86400x10' }
    alert_rule_test:
      - eval_time: 2m
        alertname: TallygateKeyEnds
        exp_alerts:
          - exp_labels: { endpoint: 's', slot: 'secrets[0]', severity: 'warning' }
            exp_annotations:
              summary: "Key secrets[0] of s expires in 1d 0h 0m 0s."
              summary_zh: "s 的密钥 secrets[0] 将在 1d 0h 0m 0s 后失效。"
              runbook_url: "config/docs/en/runbooks/webhooks.md#key-ends"
              runbook_url_zh: "config/docs/zh/runbooks/webhooks.md#key-ends"
  - name: TallygateCertificateEnds
    interval: 1m
    input_series:
      - { series: 'tallygate_http_certificate_expiry_timestamp_seconds{instance="a:8081",listener="callbacks"}', values: '86400x10' }
    alert_rule_test:
      - eval_time: 2m
        alertname: TallygateCertificateEnds
        exp_alerts:
          - exp_labels: { instance: 'a:8081', listener: 'callbacks', severity: 'warning' }
            exp_annotations:
              summary: "The certificate of listener callbacks of a:8081 expires in 23h 58m 0s."
              summary_zh: "a:8081 监听端口 callbacks 的证书将在 23h 58m 0s 后到期。"
              runbook_url: "config/docs/en/runbooks/webhooks.md#certificate-ends"
              runbook_url_zh: "config/docs/zh/runbooks/webhooks.md#certificate-ends"
  - name: TallygateSagaDeadLetter
    interval: 1m
    input_series:
      - { series: 'tallygate_saga_dead_letters_total{saga="order-create"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateSagaDeadLetter
        exp_alerts:
          - exp_labels: { saga: 'order-create', severity: 'critical' }
            exp_annotations:
              summary: "A request of saga order-create became a dead letter."
              summary_zh: "saga order-create 有请求进入死信。"
              runbook_url: "config/docs/en/runbooks/sagas.md#saga-dead-letter"
              runbook_url_zh: "config/docs/zh/runbooks/sagas.md#saga-dead-letter"
  - name: TallygateSagaRolledBack
    interval: 1m
    input_series:
      - { series: 'tallygate_saga_abandoned_total{saga="order-create"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 12m
        alertname: TallygateSagaRolledBack
        exp_alerts:
          - exp_labels: { saga: 'order-create', severity: 'critical' }
            exp_annotations:
              summary: "Saga order-create ran out of retries or time."
              summary_zh: "saga order-create 重试用尽或超过时限。"
              runbook_url: "config/docs/en/runbooks/sagas.md#saga-rolled-back"
              runbook_url_zh: "config/docs/zh/runbooks/sagas.md#saga-rolled-back"
  - name: TallygateGapFound
    interval: 1m
    input_series:
      - { series: 'tallygate_gap_found_total', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 62m
        alertname: TallygateGapFound
        exp_alerts:
          - exp_labels: { severity: 'warning' }
            exp_annotations:
              summary: "60 events without a webhook were recovered from a provider's list."
              summary_zh: "有 60 个事件来自渠道事件列表，从未收到回调。"
              runbook_url: "config/docs/en/runbooks/webhooks.md#gap-found"
              runbook_url_zh: "config/docs/zh/runbooks/webhooks.md#gap-found"
  - name: TallygateAlertsNotDelivered
    interval: 1m
    input_series:
      - { series: 'tallygate_alert_messages_total{channel="ops",result="failed"}', values: '0+1x90' }
    alert_rule_test:
      - eval_time: 17m
        alertname: TallygateAlertsNotDelivered
        exp_alerts:
          - exp_labels: { channel: 'ops', severity: 'warning' }
            exp_annotations:
              summary: "Messages to alert channel ops fail."
              summary_zh: "告警通道 ops 发送失败。"
              runbook_url: "config/docs/en/runbooks/nodes.md#alerts-not-delivered"
              runbook_url_zh: "config/docs/zh/runbooks/nodes.md#alerts-not-delivered"
  - interval: 1m
    input_series:
      - { series: 'tallygate_database_up{instance="a:8081"}', values: '1x5 0x10' }
    alert_rule_test:
      - { eval_time: 5m, alertname: TallygateDatabaseDown }
      - eval_time: 12m
        alertname: TallygateDatabaseDown
        exp_alerts:
          - exp_labels: { severity: critical, instance: "a:8081" }
            exp_annotations:
              summary: "a:8081 cannot write to its database."
              summary_zh: "a:8081 无法写入数据库。"
              runbook_url: config/docs/en/runbooks/database.md#database-down
              runbook_url_zh: config/docs/zh/runbooks/database.md#database-down
  - interval: 1m
    input_series:
      - { series: 'tallygate_job_stale{instance="a:8081",name="retention"}', values: '0x5 1x10' }
    alert_rule_test:
      - { eval_time: 5m, alertname: TallygateJobStale }
      - eval_time: 12m
        alertname: TallygateJobStale
        exp_alerts:
          - exp_labels: { severity: warning, instance: "a:8081", name: retention }
            exp_annotations:
              summary: "Background job retention keeps failing or hangs."
              summary_zh: "后台作业 retention 持续失败或卡住。"
              runbook_url: config/docs/en/runbooks/nodes.md#job-stale
              runbook_url_zh: config/docs/zh/runbooks/nodes.md#job-stale
