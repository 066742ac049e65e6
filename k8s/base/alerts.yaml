# For the Prometheus operator. docs/reference/metrics.md explains the metrics.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: bourse
spec:
  groups:
    - name: bourse
      rules:
        - alert: BoursePartitionsUnowned
          expr: |-
            sum by (namespace, group) (bourse_partitions_held)
              < on (namespace) group_left max by (namespace) (bourse_partitions)
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.group }} has unowned partitions: only {{ $value }} have an owner"
            description: Instruments in these partitions receive no ticks, states or signals. Check /health/ready on the group's unready pods.
        - alert: BourseGroupAbsent
          expr: |-
            absent(bourse_partitions_held{group="data"})
              or absent(bourse_partitions_held{group="state"})
              or absent(bourse_partitions_held{group="classification"})
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "no {{ $labels.group }} process is reporting metrics"
            description: Either no process is running, or Prometheus cannot reach the management ports.
        - alert: BourseProcessLost
          expr: |-
            count by (namespace, group) (bourse_partitions_held)
              < max_over_time((count by (namespace, group) (bourse_partitions_held))[1h:1m])
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.group }} has {{ $value }} processes, fewer than in the last hour"
            description: Other processes have taken over its partitions. Restart the missing process, because another failure could lose data. After a planned scale-in, this alert clears within an hour.
        - alert: BourseNotReady
          expr: |-
            bourse_ready == 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} is not ready"
            description: Check the pod's /health/ready for the reason.
        - alert: BourseBatchesLost
          expr: |-
            sum by (namespace, stage) (increase(bourse_batches_lost_total[10m])) > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "batches of {{ $labels.stage }} were lost"
            description: The sender no longer had the batches that a new receiver needed, so later states and signals do not reflect those ticks. The log names the partitions. See docs/concepts/fault-tolerance.md.
        - alert: BourseBatchGaps
          expr: |-
            sum by (namespace, stage) (rate(bourse_batches_gaps_total[5m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "batches of {{ $labels.stage }} keep arriving with gaps"
            description: Receivers have to request the missing batches again, which adds latency. Check the network between the pods.
        - alert: BourseEngineFailing
          expr: |-
            sum by (namespace, engine) (increase(bourse_classification_engine_failures_total[15m])) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "engine {{ $labels.engine }} is failing on some states"
            description: The engine produces no signals for those states. See the log or './bourse engine list' for the symbols and stack trace.
        - alert: BourseEngineSuspended
          expr: |-
            max by (namespace, engine) (bourse_classification_engine_suspended) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "engine {{ $labels.engine }} is suspended and produces no signals"
            description: Run './bourse engine list' for the cause and the gap. Then store a fixed version, or run './bourse engine resume ID'.
        - alert: BourseFeedRejects
          expr: |-
            sum by (namespace, feed) (rate(bourse_feed_records_total{verdict!~"accepted|header|blank|book|quote|reference|not_printable|empty_cross|broken_trade|repeated|no_price"}[5m]))
              / sum by (namespace, feed) (rate(bourse_feed_records_total[5m])) > 0.01
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $value | humanizePercentage }} of records from {{ $labels.feed }} are being rejected"
            description: See the verdict label on bourse_feed_records_total for the reasons. Set data.rejects.file to capture the records.
        - alert: BourseFeedSilent
          expr: |-
            sum by (namespace) (rate(bourse_data_ticks_total[5m])) == 0
              and max by (namespace) (bourse_data_market_open) == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "no ticks from any feed for five minutes"
            description: The market is open according to the calendar setting. Check the feeds and the state group.
        - alert: BourseVendorSilent
          expr: |-
            min by (namespace, feed, vendor) (bourse_feed_silent_seconds) > 3 * (
              max by (namespace, feed, vendor) (bourse_feed_interval_seconds > 0)
                or clamp_min(max by (namespace, feed, vendor) (max_over_time(bourse_feed_interval_seconds[7d])), 60)
            )
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "vendor {{ $labels.vendor }} has sent nothing for {{ $value | humanizeDuration }} of trading time"
            description: Its instruments get no signals. Check the vendor's connection and rejected records. If the market is closed, correct the calendar setting. See docs/operate/operations.md#silent-vendors.
        - alert: BourseRedisUnreachable
          expr: |-
            count by (namespace) (bourse_redis_connected == 0)
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "{{ $value }} processes cannot reach Redis"
            description: Signals and trading continue, but settings and engines cannot be changed, and the cache is stale. Check Redis, the network and the bourse-redis secret.
        - alert: BourseRedisOutdated
          expr: |-
            max by (namespace, content) (bourse_redis_outdated) == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "Redis is empty or outdated, and lacks the latest {{ $labels.content }}"
            description: Processes are running from their local copies. Run './bourse config refill' as the default Redis user. See docs/operate/configuration.md#refilling-redis.
        - alert: BourseStoreUnwritable
          expr: |-
            bourse_store_writable == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.pod }} cannot write to its log.folder"
            description: The member hands over its partitions and is not ready. Its log has the error. Grow or repair the volume, but do not delete its files.
        - alert: BourseStoreNearlyFull
          expr: |-
            bourse_store_free_bytes / bourse_store_size_bytes < 0.15
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "only {{ $value | humanizePercentage }} of the log.folder volume on {{ $labels.pod }} is free"
            description: Grow the volume, or lower log.ticks-megabytes and log.signals-megabytes.
        - alert: BoursePipelineWaiting
          expr: |-
            max by (namespace) (bourse_store_waiting) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the signal pipeline has stopped, and is waiting for members' disks"
            description: See /health/ready or './bourse status' for the reason. Bring the members back with their disks. If the disks are gone, run './bourse accept-loss'.
        - alert: BourseLossAccepted
          expr: |-
            max by (namespace) (bourse_store_losses_total) > (
              max by (namespace) (max_over_time(bourse_store_losses_total[7d] offset 15m))
                or 0 * max by (namespace) (bourse_store_losses_total)
            )
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "an operator has accepted a loss of signal pipeline data"
            description: The output of './bourse accept-loss' lists what was lost. Affected cursors get an error, so inform their consumers.
        - alert: BourseTicksDropped
          expr: |-
            sum by (namespace) (rate(bourse_data_shed_total[5m]) + rate(bourse_data_conflated_total[5m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: ticks are being dropped or merged because the signal pipeline cannot keep up
            description: 'The state group is slower than the feeds. Check its CPU and bourse_hop_seconds, or add a pod.'
        - alert: BourseSymbolsNotAdded
          expr: |-
            sum by (namespace) (increase(bourse_data_symbols_failed_total[10m])) > 0
          for: 0m
          labels:
            severity: warning
          annotations:
            summary: "a new symbol could not be added"
            description: Its ticks are rejected until it has been added. Check the data pod's /health/ready for the symbol.
        - alert: BourseHopSlow
          expr: |-
            max by (namespace, hop) (bourse_hop_seconds{quantile="0.99",hop!~"failover.*|exchange.command"}) > 0.1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the p99 latency of {{ $labels.hop }} is {{ $value | humanizeDuration }}"
            description: The receiving group needs more CPU or memory, or the network to it is slow.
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
        - alert: BourseClockSkew
          expr: |-
            abs(bourse_clock_seconds - timestamp(bourse_clock_seconds)) > 10
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the clock on {{ $labels.pod }} differs from the Prometheus clock by {{ $value }} s"
            description: Signatures, tokens and 2FA codes depend on accurate time. Check NTP on both machines.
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
        - alert: BourseGatewayWithoutDatabase
          expr: |-
            min by (namespace) (bourse_gateway_database_connected) == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: a gateway cannot reach PostgreSQL
            description: Users can log in and trade, but changes to users are rejected with status 503. Check PostgreSQL and the bourse-database secret.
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
        - alert: BourseNoRecentBackup
          expr: |-
            time() - (kube_cronjob_status_last_successful_time{cronjob="bourse-backup"}
              or kube_cronjob_created{cronjob="bourse-backup"}) > 26 * 3600
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: there has been no verified backup for more than a day
            description: Check the log of the latest bourse-backup job, and take a manual backup as described in k8s/README.md.
        - alert: BourseStoreReplaced
          expr: max by (namespace, store) (bourse_gateway_store_mismatch) == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the {{ $labels.store }} store is empty, outdated or from another exchange, so the next gateway startup will fail"
            description: Trading continues. See the gateway log for details. Restore the correct store, or accept this one with gateway.accept.
        - alert: BourseChatAndNewsNotStored
          expr: max by (namespace) (bourse_web_storing) == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: chat and news are not being written to PostgreSQL, so backups will miss the latest items
            description: Check PostgreSQL and the web pod logs. Chat and news keep working, and the database catches up automatically.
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
