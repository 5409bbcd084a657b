# Prometheus alert rules, tested by alerts.test.yaml.
# runbook_url is relative to the distribution. Prefix it with the URL where you publish the manual.
groups:
  - name: tallygate
    rules:
      - alert: TallygateDown
        expr: 'up{job="tallygate"} == 0 or absent(up{job="tallygate"})'
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ or $labels.instance "Every node" }} is unreachable.'
          summary_zh: '{{ with $labels.instance }}{{ . }} {{ else }}所有节点均{{ end }}无法访问。'
          runbook_url: config/docs/en/runbooks/nodes.md#node-down
          runbook_url_zh: config/docs/zh/runbooks/nodes.md#node-down
      - alert: TallygateNotReady
        expr: tallygate_ready == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is not ready: it is waiting for its database or draining."
          summary_zh: "{{ $labels.instance }} 未就绪：正在等待数据库或正在排空。"
          runbook_url: config/docs/en/runbooks/database.md#not-ready
          runbook_url_zh: config/docs/zh/runbooks/database.md#not-ready
      - alert: TallygateDatabaseDown
        expr: tallygate_database_up == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot write to its database."
          summary_zh: "{{ $labels.instance }} 无法写入数据库。"
          runbook_url: config/docs/en/runbooks/database.md#database-down
          runbook_url_zh: config/docs/zh/runbooks/database.md#database-down
      - alert: TallygateJobStale
        expr: tallygate_job_stale == 1 unless on (instance) tallygate_database_up == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Background job {{ $labels.name }} keeps failing or hangs."
          summary_zh: "后台作业 {{ $labels.name }} 持续失败或卡住。"
          runbook_url: config/docs/en/runbooks/nodes.md#job-stale
          runbook_url_zh: config/docs/zh/runbooks/nodes.md#job-stale
      - alert: TallygateCallbacksNotStored
        expr: |-
          (
            sum(increase(tallygate_callbacks_shed_total[5m])) > 10
          and
            sum(rate(tallygate_callbacks_shed_total[5m])) / sum(rate(tallygate_callbacks_total[5m])) > 0.01
          )
          or
          (
            sum(increase(tallygate_callbacks_shed_total[1h])) > 10
          and
            sum(rate(tallygate_callbacks_shed_total[1h])) / sum(rate(tallygate_callbacks_total[1h])) > 0.002
          )
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "Over 1 % of webhooks in five minutes, or 0.2 % in an hour, got 503 instead of being stored."
          summary_zh: "五分钟内超过 1%（或一小时内超过 0.2%）的回调未能落库，被要求重发。"
          runbook_url: config/docs/en/runbooks/database.md#callbacks-not-stored
          runbook_url_zh: config/docs/zh/runbooks/database.md#callbacks-not-stored
      - alert: TallygateAckSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(tallygate_ack_time_seconds_bucket[5m]))) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The p99 acknowledgement latency is {{ $value | humanizeDuration }}."
          summary_zh: "应答延迟 p99 为 {{ $value | humanizeDuration }}。"
          runbook_url: config/docs/en/runbooks/database.md#ack-slow
          runbook_url_zh: config/docs/zh/runbooks/database.md#ack-slow
      - alert: TallygateNoTraffic
        expr: |-
          sum by (endpoint) (increase(tallygate_callbacks_total[1h])) == 0
          and
          sum by (endpoint) (increase(tallygate_callbacks_total[1h] offset 1d)) > 20
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Endpoint {{ $labels.endpoint }} received no webhooks for an hour, compared with over twenty in the same hour yesterday."
          summary_zh: "端点 {{ $labels.endpoint }} 一小时内没有回调，昨天同一时段有二十个以上。"
          runbook_url: config/docs/en/runbooks/webhooks.md#no-traffic
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#no-traffic
      - alert: TallygateEndpointRefusesEverything
        expr: max by (endpoint) (tallygate_endpoint_refusing) > 0
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "Endpoint {{ $labels.endpoint }} rejects every webhook."
          summary_zh: "端点 {{ $labels.endpoint }} 拒绝了全部回调。"
          runbook_url: config/docs/en/runbooks/webhooks.md#endpoint-refuses-everything
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#endpoint-refuses-everything
      - alert: TallygateEventConflict
        expr: sum by (endpoint) (increase(tallygate_conflicts_total[10m])) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "An event id of {{ $labels.endpoint }} arrived again with different content."
          summary_zh: "{{ $labels.endpoint }} 同一事件 ID 内容不同。"
          runbook_url: config/docs/en/runbooks/webhooks.md#event-conflict
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#event-conflict
      - alert: TallygateEventQuarantined
        expr: sum by (endpoint) (increase(tallygate_quarantined_total[10m])) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "The database rejected the values of an event from {{ $labels.endpoint }}."
          summary_zh: "数据库无法存入 {{ $labels.endpoint }} 的一个事件。"
          runbook_url: config/docs/en/runbooks/webhooks.md#event-quarantined
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#event-quarantined
      - alert: TallygateProviderFault
        expr: sum by (endpoint) (increase(tallygate_provider_faults_total[10m])) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "Unexpected error while reading a webhook for {{ $labels.endpoint }}: a bug."
          summary_zh: "读取 {{ $labels.endpoint }} 的回调时出现意外错误：程序缺陷。"
          runbook_url: config/docs/en/runbooks/webhooks.md#provider-fault
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#provider-fault
      - alert: TallygateRefusedNotRecorded
        expr: sum(increase(tallygate_rejected_dropped_total[10m])) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "Rejected webhooks could not be stored, so they cannot be diagnosed or re-verified."
          summary_zh: "被拒请求未能记录，事后无法诊断或重新验签。"
          runbook_url: config/docs/en/runbooks/webhooks.md#refused-not-recorded
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#refused-not-recorded
      - alert: TallygateFailedTaskRatio
        expr: |-
          sum by (route) (increase(tallygate_work_total{outcome="failed"}[10m])) >= 2
          and
          sum by (route) (rate(tallygate_work_total{outcome="failed"}[10m]))
            / sum by (route) (rate(tallygate_work_total{outcome=~"done|failed"}[10m])) > 0.01
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "More than 1 % of the finished tasks on route {{ $labels.route }} failed."
          summary_zh: "路由 {{ $labels.route }} 结束的任务中失败超过 1%。"
          runbook_url: config/docs/en/runbooks/deliveries.md#failed-task-ratio
          runbook_url_zh: config/docs/zh/runbooks/deliveries.md#failed-task-ratio
      - alert: TallygateWorkDelay
        expr: |-
          sum by (route) (rate(tallygate_work_delay_seconds_sum[10m]))
            / sum by (route) (rate(tallygate_work_delay_seconds_count[10m])) > 60
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "Delivery on route {{ $labels.route }} takes {{ $value | humanizeDuration }} on average."
          summary_zh: "路由 {{ $labels.route }} 从回调到完成平均耗时 {{ $value | humanizeDuration }}。"
          runbook_url: config/docs/en/runbooks/backlog.md#work-delay
          runbook_url_zh: config/docs/zh/runbooks/backlog.md#work-delay
      - alert: TallygateBacklogAge
        expr: max by (route) (tallygate_queue_oldest_seconds) > 300
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "A due task of route {{ $labels.route }} has waited {{ $value | humanizeDuration }}."
          summary_zh: "路由 {{ $labels.route }} 的到期任务已等待 {{ $value | humanizeDuration }}。"
          runbook_url: config/docs/en/runbooks/backlog.md#backlog-age
          runbook_url_zh: config/docs/zh/runbooks/backlog.md#backlog-age
      - alert: TallygateReceiverAway
        expr: max by (route) (tallygate_breaker_open) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The circuit breaker of route {{ $labels.route }} is open."
          summary_zh: "路由 {{ $labels.route }} 的熔断器已打开。"
          runbook_url: config/docs/en/runbooks/deliveries.md#receiver-away
          runbook_url_zh: config/docs/zh/runbooks/deliveries.md#receiver-away
      - alert: TallygateRouteMisconfigured
        expr: max by (route) (tallygate_route_alarm) > 0
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "The receiver of route {{ $labels.route }} responds with 401, 403 or 404."
          summary_zh: "路由 {{ $labels.route }} 的接收方返回 401、403 或 404。"
          runbook_url: config/docs/en/runbooks/deliveries.md#route-misconfigured
          runbook_url_zh: config/docs/zh/runbooks/deliveries.md#route-misconfigured
      - alert: TallygateLanePaused
        expr: max by (route) (tallygate_lane_paused) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Route {{ $labels.route }} is paused."
          summary_zh: "路由 {{ $labels.route }} 已暂停。"
          runbook_url: config/docs/en/runbooks/deliveries.md#lane-paused
          runbook_url_zh: config/docs/zh/runbooks/deliveries.md#lane-paused
      - alert: TallygateEarlyOverdue
        expr: sum by (route) (increase(tallygate_early_overdue_total[10m])) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "The receiver of route {{ $labels.route }} still lacks some orders after early.deadline."
          summary_zh: "路由 {{ $labels.route }} 的接收方在 early.deadline 之后仍找不到订单。"
          runbook_url: config/docs/en/runbooks/deliveries.md#early-overdue
          runbook_url_zh: config/docs/zh/runbooks/deliveries.md#early-overdue
      - alert: TallygateEffectMissing
        expr: 'sum by (route) (increase(tallygate_probe_total{answer="not-applied"}[10m])) > 0'
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "The receiver of route {{ $labels.route }} reported success for a task that it has not applied."
          summary_zh: "路由 {{ $labels.route }} 的接收方报告成功，但任务并未生效。"
          runbook_url: config/docs/en/runbooks/deliveries.md#effect-missing
          runbook_url_zh: config/docs/zh/runbooks/deliveries.md#effect-missing
      - alert: TallygateCallsAbandoned
        expr: sum by (route) (increase(tallygate_work_abandoned_total[10m])) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "Calls of route {{ $labels.route }} exceeded run-max."
          summary_zh: "路由 {{ $labels.route }} 的调用超过运行上限未返回。"
          runbook_url: config/docs/en/runbooks/backlog.md#calls-abandoned
          runbook_url_zh: config/docs/zh/runbooks/backlog.md#calls-abandoned
      - alert: TallygateUnknownRoute
        expr: max by (route) (tallygate_queue_unknown_route) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Tasks of route {{ $labels.route }} are waiting, but the route is not configured."
          summary_zh: "路由 {{ $labels.route }} 有任务等待，但配置中没有该路由。"
          runbook_url: config/docs/en/runbooks/backlog.md#unknown-route
          runbook_url_zh: config/docs/zh/runbooks/backlog.md#unknown-route
      - alert: TallygateConsumersGone
        expr: 'max by (route) (tallygate_handler_reading{reading="consumers"}) == 0'
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The queue of route {{ $labels.route }} has no consumer."
          summary_zh: "路由 {{ $labels.route }} 的队列没有消费者。"
          runbook_url: config/docs/en/runbooks/backlog.md#consumers-gone
          runbook_url_zh: config/docs/zh/runbooks/backlog.md#consumers-gone
      - alert: TallygateDelayQueueGrows
        expr: |-
          max by (route) (tallygate_handler_reading{reading="retrying"}) > 1000
          and
          max by (route) (deriv(tallygate_handler_reading{reading="retrying"}[15m])) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The delay queue of route {{ $labels.route }} holds {{ $value | humanize }} messages and is growing."
          summary_zh: "路由 {{ $labels.route }} 的延迟队列积压 {{ $value | humanize }} 条且持续增长。"
          runbook_url: config/docs/en/runbooks/backlog.md#delay-queue-grows
          runbook_url_zh: config/docs/zh/runbooks/backlog.md#delay-queue-grows
      - alert: TallygateIllegalMove
        expr: sum(increase(tallygate_illegal_moves_total[10m])) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "A forbidden status transition was blocked. This is a bug."
          summary_zh: "出现状态机禁止的变更：程序缺陷。"
          runbook_url: config/docs/en/runbooks/integrity.md#illegal-move
          runbook_url_zh: config/docs/zh/runbooks/integrity.md#illegal-move
      - alert: TallygateLeasesTakenOver
        expr: sum(increase(tallygate_leases_taken_over_total[10m])) > 0
        for: 0m
        labels: { severity: notice }
        annotations:
          summary: "Leases of a node that died or paused were taken over."
          summary_zh: "已接管宕机或停顿节点的租约。"
          runbook_url: config/docs/en/runbooks/nodes.md#leases-taken-over
          runbook_url_zh: config/docs/zh/runbooks/nodes.md#leases-taken-over
      - alert: TallygateCommitUnknown
        expr: sum(increase(tallygate_commit_unknown_total[10m])) > 3
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize }} commits in ten minutes initially had an unknown outcome."
          summary_zh: "十分钟内有 {{ $value | humanize }} 次提交结果一度未知。"
          runbook_url: config/docs/en/runbooks/database.md#commit-unknown
          runbook_url_zh: config/docs/zh/runbooks/database.md#commit-unknown
      - alert: TallygateDatabaseFailing
        expr: sum by (instance) (increase(tallygate_work_store_failures_total[5m])) > 5
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "Worker queries on {{ $labels.instance }} are failing."
          summary_zh: "{{ $labels.instance }} 的工作线程查询数据库失败。"
          runbook_url: config/docs/en/runbooks/database.md#database-failing
          runbook_url_zh: config/docs/zh/runbooks/database.md#database-failing
      - alert: TallygateDatabaseSlow
        expr: max by (instance) (tallygate_pool_waiting) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Threads of {{ $labels.instance }} wait for a database connection."
          summary_zh: "{{ $labels.instance }} 的线程在等待数据库连接。"
          runbook_url: config/docs/en/runbooks/database.md#database-slow
          runbook_url_zh: config/docs/zh/runbooks/database.md#database-slow
      - alert: TallygateClockSkew
        expr: max by (instance) (abs(tallygate_clock_skew_seconds)) > 2
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} off the database."
          summary_zh: "{{ $labels.instance }} 时钟与数据库相差 {{ $value | humanizeDuration }}。"
          runbook_url: config/docs/en/runbooks/nodes.md#clock-skew
          runbook_url_zh: config/docs/zh/runbooks/nodes.md#clock-skew
      - alert: TallygateEventLoopLag
        expr: max by (instance, listener) (tallygate_http_event_loop_lag_seconds) > 0.5
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Event loops of {{ $labels.instance }} are {{ $value | humanizeDuration }} late."
          summary_zh: "{{ $labels.instance }} 的事件循环延迟 {{ $value | humanizeDuration }}。"
          runbook_url: config/docs/en/runbooks/nodes.md#event-loop-lag
          runbook_url_zh: config/docs/zh/runbooks/nodes.md#event-loop-lag
      - alert: TallygateConfigDrift
        expr: max(tallygate_config_drift) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Gateways run with different configurations."
          summary_zh: "各网关配置不一致。"
          runbook_url: config/docs/en/runbooks/nodes.md#config-drift
          runbook_url_zh: config/docs/zh/runbooks/nodes.md#config-drift
      - alert: TallygateKeyEnds
        expr: min by (endpoint, slot) (tallygate_key_expires_seconds) < 14 * 86400
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "Key {{ $labels.slot }} of {{ $labels.endpoint }} expires in {{ $value | humanizeDuration }}."
          summary_zh: "{{ $labels.endpoint }} 的密钥 {{ $labels.slot }} 将在 {{ $value | humanizeDuration }} 后失效。"
          runbook_url: config/docs/en/runbooks/webhooks.md#key-ends
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#key-ends
      - alert: TallygateCertificateEnds
        expr: min by (instance, listener) (tallygate_http_certificate_expiry_timestamp_seconds - time()) < 14 * 86400
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "The certificate of listener {{ $labels.listener }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          summary_zh: "{{ $labels.instance }} 监听端口 {{ $labels.listener }} 的证书将在 {{ $value | humanizeDuration }} 后到期。"
          runbook_url: config/docs/en/runbooks/webhooks.md#certificate-ends
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#certificate-ends
      - alert: TallygateSagaDeadLetter
        expr: sum by (saga) (increase(tallygate_saga_dead_letters_total[10m])) > 0
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "A request of saga {{ $labels.saga }} became a dead letter."
          summary_zh: "saga {{ $labels.saga }} 有请求进入死信。"
          runbook_url: config/docs/en/runbooks/sagas.md#saga-dead-letter
          runbook_url_zh: config/docs/zh/runbooks/sagas.md#saga-dead-letter
      - alert: TallygateSagaRolledBack
        expr: sum by (saga) (increase(tallygate_saga_abandoned_total[10m])) > 0
        for: 0m
        labels: { severity: critical }
        annotations:
          summary: "Saga {{ $labels.saga }} ran out of retries or time."
          summary_zh: "saga {{ $labels.saga }} 重试用尽或超过时限。"
          runbook_url: config/docs/en/runbooks/sagas.md#saga-rolled-back
          runbook_url_zh: config/docs/zh/runbooks/sagas.md#saga-rolled-back
      - alert: TallygateGapFound
        expr: sum(increase(tallygate_gap_found_total[1h])) > 0
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize }} events without a webhook were recovered from a provider's list."
          summary_zh: "有 {{ $value | humanize }} 个事件来自渠道事件列表，从未收到回调。"
          runbook_url: config/docs/en/runbooks/webhooks.md#gap-found
          runbook_url_zh: config/docs/zh/runbooks/webhooks.md#gap-found
      - alert: TallygateDiscrepanciesOpen
        expr: max(tallygate_discrepancies_open) > 0
        for: 1d
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize }} discrepancies are unresolved."
          summary_zh: "有 {{ $value | humanize }} 条差异尚未处理。"
          runbook_url: config/docs/en/runbooks/reconciliation.md#discrepancies-open
          runbook_url_zh: config/docs/zh/runbooks/reconciliation.md#discrepancies-open
      - alert: TallygateAlertsNotDelivered
        expr: 'sum by (channel) (increase(tallygate_alert_messages_total{result="failed"}[15m])) > 0'
        for: 0m
        labels: { severity: warning }
        annotations:
          summary: "Messages to alert channel {{ $labels.channel }} fail."
          summary_zh: "告警通道 {{ $labels.channel }} 发送失败。"
          runbook_url: config/docs/en/runbooks/nodes.md#alerts-not-delivered
          runbook_url_zh: config/docs/zh/runbooks/nodes.md#alerts-not-delivered
