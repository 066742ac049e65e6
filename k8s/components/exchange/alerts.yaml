# For the Prometheus operator. docs/reference/metrics.md explains the metrics.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: bourse-exchange
spec:
  groups:
    - name: bourse-exchange
      rules:
        - alert: BourseExchangeAbsent
          expr: |-
            absent(bourse_exchange_leader)
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: no exchange node is reporting metrics
            description: Trading has stopped. Check the bourse-exchange pods. A node's last log line explains why it exited.
        - alert: BourseExchangeLeaderless
          expr: |-
            sum by (namespace) (bourse_exchange_leader) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: the exchange has no leader
            description: Trading has stopped. Electing a leader requires a quorum of more than half the nodes. Start the missing nodes and check the network between them.
        - alert: BourseInvariantViolated
          expr: |-
            bourse_exchange_invariants_violated == 1
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "a cash, share or order book invariant is violated on {{ $labels.pod }}"
            description: Freeze all withdrawals. The node's log identifies the account or asset. If one node is affected, restart it. If all nodes are affected, halt the market.
        - alert: BourseClockRefused
          expr: |-
            bourse_exchange_clock_refused == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the clock on {{ $labels.pod }} differs from exchange time by more than five minutes"
            description: Trading continues on exchange time. Correct the machine's clock. If it is already correct, confirm it as described in docs/operate/clocks.md.
        - alert: BourseExchangeTimeSkew
          expr: |-
            abs(bourse_exchange_clock_skew_seconds) > 1 and on (namespace, pod) bourse_exchange_leader == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "exchange time differs from the leader's clock by {{ $value }} s"
            description: Timestamps and trading hours are off by the same amount. A skew of up to five minutes is corrected gradually. Check NTP on the machine.
        - alert: BourseNodeClocksDiffer
          expr: |-
            max by (namespace) (bourse_exchange_clock_skew_seconds) - min by (namespace) (bourse_exchange_clock_skew_seconds) > 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the exchange nodes' clocks differ by {{ $value }} s"
            description: Check NTP on the machine whose bourse_exchange_clock_skew_seconds is furthest from 0.
        - alert: BourseLeaderUnreachable
          expr: |-
            sum by (namespace) (bourse_exchange_clients_relayed) > 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "{{ $value }} gateways reach the exchange's leader only through another node"
            description: Trading continues with higher latency. Check the network between the gateways and the leader in both directions.
        - alert: BourseUpgradeUnfinished
          expr: |-
            bourse_exchange_version_offered > bourse_exchange_version
          for: 60m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has been waiting an hour for the version switch"
            description: Another node is down, is running the previous release, or has cluster.max-version set. Upgrade that node, or roll this one back.
        - alert: BourseExchangeNodeLost
          expr: |-
            count by (namespace) (bourse_exchange_leader) < max by (namespace) (bourse_exchange_members)
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "only {{ $value }} exchange nodes are running"
            description: Trading continues, but the failure of another node can stop it. Start the missing node.
        - alert: BourseGatewayAbsent
          expr: |-
            absent(bourse_gateway_exchange_connected)
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: no gateway is reporting metrics
            description: Clients cannot send orders. Check the bourse-gateway pods and their logs.
        - alert: BourseGatewayDisconnected
          expr: |-
            max by (namespace) (bourse_gateway_exchange_connected) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: no gateway is connected to the exchange
            description: Orders are rejected with status 503. Check whether the exchange has a leader, then the network between gateway and exchange (UDP 9700 to 9729).
        - alert: BourseWebhooksFailing
          expr: |-
            sum by (namespace, service) (increase(bourse_gateway_webhooks_total{outcome="failed"}[10m])) > 0
              unless sum by (namespace, service) (increase(bourse_gateway_webhooks_total{outcome="delivered"}[10m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: webhooks to the bank or identity service are failing
            description: Payments or identity checks are on hold until the service responds. The gateway logs the first failure. Check the service and its URL.
        - alert: BourseAccountsLiquidated
          expr: |-
            max by (namespace) (increase(bourse_gateway_margin_reports_total{state="liquidation"}[10m])) > 0
              or max by (namespace) (bourse_gateway_margin_accounts{state="liquidation"}) > 0
          for: 0m
          labels:
            severity: warning
          annotations:
            summary: accounts are below their maintenance margin and are being liquidated
            description: The gateway logs the affected accounts, and GET /v1/margin lists those awaiting liquidation. If the liquidation orders cannot trade, see docs/operate/operations.md#loans-at-risk.
        - alert: BourseMarginDeficit
          expr: |-
            max by (namespace, asset) (bourse_gateway_margin_deficit) > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "accounts have negative equity of {{ $value | humanize }} {{ $labels.asset }}"
            description: The exchange bears this loss unless the account owners pay. GET /v1/margin lists these accounts first. See docs/operate/operations.md#loans-at-risk.
        - alert: BourseAssetMissing
          expr: |-
            max by (namespace, asset) (bourse_gateway_margin_missing) > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "the exchange has lent {{ $value | humanize }} {{ $labels.asset }} more than it has"
            description: The exchange could not cover all withdrawals of this asset. Deposit the shortfall into account 0.
        - alert: BourseOrdersUnanswered
          expr: |-
            sum by (namespace) (increase(bourse_gateway_commands_unanswered_total[5m])) > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "{{ $value | humanize }} commands received no response from the exchange"
            description: The outcome of these commands is unknown, so clients must retry them. A leader failover causes a single burst. If it continues, check the node logs.
        - alert: BourseOrdersSlow
          expr: |-
            max by (namespace) (bourse_hop_seconds{hop="exchange.command",quantile="0.99"}) > 0.05
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "p99 command latency is {{ $value | humanizeDuration }}"
            description: Check the leader's CPU and disk latency, and the network between the nodes.
        - alert: BourseDiskFilling
          expr: |-
            bourse_exchange_disk_free_bytes < 2e9
              or predict_linear(bourse_exchange_disk_free_bytes[1h], 4 * 3600) < 0
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: "the disk on {{ $labels.pod }} will soon be full"
            description: A node exits when it runs out of journal space. Expand the volume, or lower exchange.retained-output-bytes or exchange.retained-snapshots.
        - alert: BourseExchangeFull
          expr: |-
            bourse_exchange_capacity_used > 0.8
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "the exchange is {{ $value | humanizePercentage }} full"
            description: At 100 %, it rejects orders that would rest in the book. Find the accounts with the most open orders. To raise the capacities, first raise the heap of all nodes.
        - alert: BourseJournalNotArchived
          expr: |-
            bourse_exchange_archive_waiting == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} cannot archive its journal"
            description: The node deletes nothing until archiving succeeds, and will exit if its disk fills up. See its log for the error, and check the directory or command in exchange.archive.
        - alert: BourseArchiveHasGap
          expr: |-
            bourse_exchange_archive_gap == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the archive for {{ $labels.pod }} is missing part of the journal"
            description: Point-in-time recovery and report rebuilds are not possible within the gap. Take a backup now, and keep the other nodes' archives. Nodes that share an archive directory fill each other's gaps.
        - alert: BourseArchiveLate
          expr: |-
            bourse_archive_lag_seconds > 300
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the second site {{ $labels.pod }} is {{ $value | humanizeDuration }} behind the exchange"
            description: If the primary site fails now, the commands from this period will be lost. Check that the node is archiving its journal (bourse_exchange_archive_waiting) and that the second site can read the archive.
        - alert: BourseNodeHealing
          expr: |-
            bourse_exchange_healing == 1
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.pod }} has been out of the exchange cluster for 15 minutes"
            description: The node is waiting for its peers or copying their files. Check its /health/ready for the reason, and see docs/operate/repair.md.
        - alert: BourseNodeDamaged
          expr: |-
            bourse_exchange_damaged_files > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has a damaged file that it cannot repair"
            description: The node's log identifies the file. Start all other nodes so that it can fetch an intact copy. See docs/operate/repair.md.
        - alert: BourseNodeRepaired
          expr: |-
            bourse_exchange_repairs > 0
              unless bourse_exchange_repairs == bourse_exchange_repairs offset 1h
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has repaired a damaged file"
            description: No data was lost. The node's log identifies the file. If this happens again, replace the disk.
        - alert: BourseScrubStopped
          expr: |-
            changes(bourse_exchange_scrub_bytes[1h]) == 0
              and bourse_exchange_scrub_bytes offset 1h
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has not checked its files for an hour"
            description: Corruption could go unnoticed until the other nodes have deleted their copies. Check the node's /health/ready and exchange.scrub-interval.
        - alert: BourseSnapshotsStopped
          expr: |-
            changes(bourse_exchange_snapshots[1h]) == 0
              and changes(bourse_exchange_commands[1h]) > 0
              and bourse_exchange_commands offset 1h
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has not taken a snapshot for an hour"
            description: Without snapshots, restarts take longer and old journal files are not deleted. See the node's log for the error.
        - alert: BourseReaderStopped
          expr: |-
            (
              changes(bourse_reader_output{model!="reporting"}[2m]) == 0
                or changes(bourse_gateway_model_applied[2m]) == 0
            )
              and on (namespace) max by (namespace) (changes(bourse_exchange_outputs[2m])) > 0
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.pod }} has stopped reading the exchange's outputs"
            description: Its users are seeing stale data. See the log for the cause. After a restart, it resumes from its latest snapshot.
        - alert: BourseQueryModelLags
          expr: bourse_gateway_model_applied < bourse_gateway_entry_applied offset 30s
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "The query model of {{ $labels.pod }} lags order entry by more than 30 s"
            description: Queries and new FIX logons fail with model-behind, while connected members keep trading. The model runs on one thread, so more pods do not help. Check CPU throttling and GC, or lower gateway.caller-rate.
        - alert: BourseFixCannotStore
          expr: increase(bourse_fix_commits_failed_total[10m]) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.pod }} has disconnected FIX clients, because it cannot store their sessions"
            description: See the log for the user and the cause. Sessions with fewer open orders use less memory in the exchange. No reports are lost and other gateways are unaffected. Clients resume when they log on again.
        - alert: BourseRecordsIncomplete
          expr: |-
            max by (namespace, model) (bourse_reader_stopped{model=~"reporting|history"}) > 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.model }} has stopped recording the exchange"
            description: It is waiting for an output that is not in any archive, or its store belongs to another exchange. Check /health/ready for the cause and the fix. See docs/operate/backup.md#a-reader-has-fallen-behind.
        - alert: BourseOutputsMissed
          expr: |-
            max by (namespace) (delta(bourse_reader_outputs_missed{model=~"reporting|history"}[1h])) > 0
              or max by (namespace) (delta(bourse_reporting_reconciliation_missing[1h])) > 0
              or max by (namespace) (delta(bourse_feed_exchange_missed[1h])) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: there is a new gap in the records or the signal pipeline
            description: Some outputs were not available from any node or archive. Configure an archive on the nodes to prevent this. See docs/operate/backup.md#a-reader-has-fallen-behind.
        - alert: BourseReconciliationDiffers
          expr: |-
            max by (namespace) (bourse_reporting_reconciliation_differences) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the reports disagree with the exchange"
            description: The exchange is authoritative. Run 'bourse report reconciliation' to list the accounts. After an accepted gap, differences are expected for seven days. Otherwise, someone has modified the tables. Drop the reporting schema to rebuild it from the archive.
        - alert: BourseReconciliationOverdue
          expr: |-
            max by (namespace) (bourse_reporting_reconciliation_overdue_seconds) > 1800
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the reports are not being reconciled"
            description: Check the log of the process that writes the reports. The usual cause is that the reports are behind the exchange's latest snapshot.
        - alert: BourseReportsBehind
          expr: |-
            max by (namespace) (bourse_reporting_lag_seconds) > 60
              or sum by (namespace) (bourse_reporting_writing) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: the reports are missing the latest trades
            description: Trading continues and the exchange retains the outputs, so the reports will catch up. Check PostgreSQL first, then /health/ready on the reporting pods.
