# Alerts for Prometheus. They expect one job for each cluster, with a name that begins with "troupe".
groups:
  - name: troupe
    rules:
      - alert: TroupeShardsUnavailable
        # A node that is cut off leads nothing, and takes all its shards for unavailable.
        expr: >-
          max by (job) (troupe_shards_unavailable and troupe_shards_led > 0) > 0
          or max by (job) (troupe_shards_led) == 0
          or max by (job) (up{job=~"troupe.*"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "Shards of {{ $labels.job }} are not served"
          description: "They have no majority. Start the nodes that are away; `troupe status` names them."
          runbook: "docs/operate/findings.md#shards-unavailable"

      - alert: TroupeTargetsMissing
        # A target that service discovery drops has no series at all, so no other rule sees it.
        expr: >-
          (group by (job) (max_over_time(up{job=~"troupe.*"}[1d])) unless on (job) up{job=~"troupe.*"})
          or on () absent(up{job=~"troupe.*"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: 'Prometheus finds no node of {{ or $labels.job "any Troupe cluster" }}'
          description: "Start the nodes, or correct the job's service discovery."

      - alert: TroupeHealthCritical
        # TroupeShardsUnavailable has that code, and ignores a node that is cut off.
        expr: max by (job, code) (troupe_health_findings{severity="critical", code!="shards-unavailable"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} reports {{ $labels.code }}"
          description: "Data or service is at risk. Restart nothing before you have read `troupe status`."
          runbook: "docs/operate/findings.md#{{ $labels.code }}"

      - alert: TroupeNodeDown
        expr: up{job=~"troupe.*"} == 0
        for: 30s
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} does not answer"
          description: "Start it again, and stop no other node until it is ready."
          runbook: "docs/operate/findings.md#node-down"

      - alert: TroupeNodeNotReady
        expr: troupe_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.job }} is not ready"
          description: "Its route /troupe/ready says what it waits for."
          runbook: "docs/operate/findings.md#not-ready"

      - alert: TroupeHealthProblems
        # Nodes of earlier releases have no codes.
        expr: >-
          max by (job, code) (troupe_health_findings{severity="warning", code!="entities-fail"}) > 0
          or max by (job) (troupe_health_problems unless on (job, instance) troupe_health_findings) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.job }} reports {{ or $labels.code "problems" }}'
          description: "`troupe status` and the dashboard name each, and say what to do."
          runbook: 'docs/operate/findings.md#{{ or $labels.code "other" }}'

      - alert: TroupeEntitiesFail
        expr: sum by (job, type) (troupe_entities_failing) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} entities of {{ $labels.type }} in {{ $labels.job }} cannot recover"
          description: "`troupe entities --failing` shows which, and why."
          runbook: "docs/operate/findings.md#entities-fail"

      - alert: TroupePersistsFail
        expr: sum by (job, type) (increase(troupe_persist_failures_total[5m])) > 10
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Writes of {{ $labels.type }} in {{ $labels.job }} fail"
          description: "The entities log the cause. A few failures are normal when a node dies."

      - alert: TroupePersistsSlow
        expr: histogram_quantile(0.99, sum by (job, node, le) (rate(troupe_persist_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "One write in a hundred takes over {{ $value | humanizeDuration }} on {{ $labels.node }}"
          description: "Look at the times of syncs, the CPU and the network."

      - alert: TroupeMessagesDropped
        expr: sum by (job, type) (increase(troupe_dropped_messages_total[5m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Messages to {{ $labels.type }} in {{ $labels.job }} were dropped"
          description: "The nodes log the reason."

      - alert: TroupeAsksTimeOut
        expr: sum by (job, type) (rate(troupe_ask_timeouts_total[2m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Asks to {{ $labels.type }} in {{ $labels.job }} keep timing out"
          description: "Look at the dashboard, and for entities that fail or do not reply."

      - alert: TroupeOverloaded
        expr: sum by (job, type) (rate(troupe_refused_asks_total[2m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Asks to {{ $labels.type }} in {{ $labels.job }} are refused"
          description: "Send less, or add nodes."

      - alert: TroupeDeliveriesStuck
        expr: max by (job) (troupe_deliveries_oldest_due_seconds) > 300
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "An outbox message, a timer or a call in {{ $labels.job }} has been due for {{ $value | humanizeDuration }}"
          description: "`troupe deliveries` shows which, and why it fails."
          runbook: "docs/operate/findings.md#delivery-overdue"

      - alert: TroupeCallsFail
        expr: sum by (job, kind) (rate(troupe_call_failures_total[15m])) > 0.5 * sum by (job, kind) (rate(troupe_call_attempt_seconds_count[15m]))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Most attempts of the call {{ $labels.kind }} in {{ $labels.job }} fail"
          description: "`troupe deliveries --call {{ $labels.kind }}` shows why."

      - alert: TroupeCallsGivenUp
        expr: sum by (job, kind) (increase(troupe_calls_given_up_total[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Calls of {{ $labels.kind }} in {{ $labels.job }} were given up"
          description: "The other system may have carried them out: ask it."

      - alert: TroupeCallsPaused
        expr: max by (job, kind) (troupe_calls_paused) == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "Calls of {{ $labels.kind }} in {{ $labels.job }} have been paused for an hour"
          description: "`troupe calls resume {{ $labels.kind }}` lets them go on."
          runbook: "docs/operate/findings.md#calls-paused"

      - alert: TroupeProjectionLags
        expr: max by (job, projection) (troupe_projection_lag_seconds unless troupe_projection_paused == 1) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The projection {{ $labels.projection }} of {{ $labels.job }} is {{ $value | humanizeDuration }} behind"
          description: "`troupe projection list` shows which worker."

      - alert: TroupeProjectionFails
        expr: max by (job, projection) (troupe_projection_failing) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The projection {{ $labels.projection }} of {{ $labels.job }} fails"
          description: "`troupe projection list` names the node, whose log has the cause."
          runbook: "docs/operate/findings.md#projection-fails"

      - alert: TroupeViewNotReady
        expr: min by (job, view) (troupe_view_ready) == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The view {{ $labels.view }} of {{ $labels.job }} cannot be read yet"
          description: "`troupe views` shows how far it is built."

      - alert: TroupeViewFails
        expr: max by (job, view) (troupe_view_failing) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Rows of the view {{ $labels.view }} of {{ $labels.job }} cannot be made"
          description: "`troupe views` names the entity and the cause."
          runbook: "docs/operate/findings.md#view-closed"

      - alert: TroupeLeadersUnstable
        expr: sum by (job) (increase(troupe_elections_total[10m])) > 2 * max by (job) (troupe_shards)
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The shards of {{ $labels.job }} keep changing their leaders"
          description: "Unless nodes are being restarted, look for pauses of a JVM, a stalling disk or a lossy network."

      - alert: TroupeFollowerLags
        expr: sum by (job, peer) (troupe_replica_lag_entries) > 10000
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.peer }} of {{ $labels.job }} lacks {{ $value | humanize }} entries"
          description: "Stop no other node until it has caught up."
          runbook: "docs/operate/findings.md#replicas-behind"

      - alert: TroupeSyncsSlow
        expr: histogram_quantile(0.99, sum by (job, node, le) (rate(troupe_journal_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.node }} takes up to {{ $value | humanizeDuration }} to sync"
          description: "Every write waits for the disks of a majority. Give the node a disk of its own."

      - alert: TroupeDiskFilling
        expr: troupe_disk_free_bytes / troupe_disk_size_bytes < 0.15
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.node }} has {{ $value | humanizePercentage }} left"
          description: "Enlarge it, delete events, or add nodes."
          runbook: "docs/operate/findings.md#disk-low"

      - alert: TroupeDoctor
        expr: max by (job, code) (troupe_doctor_findings) > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The doctor of {{ $labels.job }} reports {{ $labels.code }}"
          description: "`troupe doctor` prints the fix. To accept the code, add it to troupe.management.doctor.accept."
          runbook: "docs/operate/findings.md#{{ $labels.code }}"

      - alert: TroupeBackupOld
        expr: min by (job) (troupe_backup_age_seconds) > 26 * 3600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The last good backup of {{ $labels.job }} is {{ $value | humanizeDuration }} old"
          description: "Run `troupe backup create TARGET`, and see why it fails."
          runbook: "docs/operate/findings.md#backup-overdue"
