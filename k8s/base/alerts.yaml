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
            summary: "partitions of {{ $labels.group }} have no owner: only {{ $value }} have one"
            description: The instruments of these partitions get no ticks, states or signals. Check the pods of the group that are not ready. /health/ready of a pod gives the reason.
        - alert: BourseGroupAbsent
          expr: |-
            absent(bourse_partitions_held{group="data"})
              or absent(bourse_partitions_held{group="state"})
              or absent(bourse_partitions_held{group="classification"})
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "no process of {{ $labels.group }} has metrics"
            description: No process runs, or Prometheus cannot reach the management ports.
        - alert: BourseProcessLost
          expr: |-
            count by (namespace, group) (bourse_partitions_held)
              < max_over_time((count by (namespace, group) (bourse_partitions_held))[1h:1m])
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.group }} has {{ $value }} processes, fewer than in the last hour"
            description: 'Other processes have its partitions. Start it again. Otherwise, the next failure can lose data. After a planned scale-in, the alert ends by itself within an hour.'
        - alert: BourseNotReady
          expr: |-
            bourse_ready == 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} is not ready"
            description: /health/ready of the pod gives the reason.
        - alert: BourseBatchesLost
          expr: |-
            sum by (namespace, stage) (increase(bourse_batches_lost_total[10m])) > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "batches of {{ $labels.stage }} are lost"
            description: 'The sender no longer had the batches that a new receiver needed. States and signals since then lack these ticks. To repair them, replay the feed.'
        - alert: BourseBatchGaps
          expr: |-
            sum by (namespace, stage) (rate(bourse_batches_gaps_total[5m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "batches of {{ $labels.stage }} keep arriving with gaps"
            description: Receivers request the missing batches again, which takes time. Check the network between the pods.
        - alert: BourseEngineFailing
          expr: |-
            sum by (namespace, engine) (increase(bourse_classification_engine_failures_total[15m])) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "engine {{ $labels.engine }} fails on some states"
            description: Those states get no signal from this engine. The log and './bourse engine list' show the symbols and the stack trace.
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
            summary: "{{ $value | humanizePercentage }} of the records of {{ $labels.feed }} are rejected"
            description: The label verdict of bourse_feed_records_total has the reasons. To get the records, set data.rejects.file.
        - alert: BourseFeedSilent
          expr: |-
            sum by (namespace) (rate(bourse_data_ticks_total[5m])) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "no ticks from any feed for five minutes"
            description: 'Outside trading hours, this is normal. Otherwise, check the connection of the vendor and the state group.'
        - alert: BourseTicksDropped
          expr: |-
            sum by (namespace) (rate(bourse_data_shed_total[5m]) + rate(bourse_data_conflated_total[5m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "ticks are dropped or merged because the analysis is too slow"
            description: 'The state group is slower than the feeds. Check its CPU and bourse_hop_seconds, or add a pod.'
        - alert: BourseSymbolsNotAdded
          expr: |-
            sum by (namespace) (increase(bourse_data_symbols_failed_total[10m])) > 0
          for: 0m
          labels:
            severity: warning
          annotations:
            summary: "a new symbol could not be added"
            description: Its ticks are rejected until this works. /health/ready of the data pod gives the symbol.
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
            summary: no node of the exchange has metrics
            description: 'Trading has stopped. Check the pods of bourse-exchange. The last line in the log of a node gives the reason why it ended.'
        - alert: BourseExchangeLeaderless
          expr: |-
            sum by (namespace) (bourse_exchange_leader) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: the exchange has no leader
            description: 'Trading has stopped. A leader needs more than half of the nodes. Start the missing nodes, and check the network between them.'
        - alert: BourseInvariantViolated
          expr: |-
            bourse_exchange_invariants_violated == 1
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "money, shares or books are wrong on {{ $labels.pod }}"
            description: Freeze all withdrawals. The log of the node names the account or asset. If it is one node, restart it. If it is all of them, halt the market.
        - alert: BourseClockRefused
          expr: |-
            bourse_exchange_clock_refused == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the clock of {{ $labels.pod }} is more than five minutes from the exchange's time"
            description: Trading goes on by the exchange's time. Set the clock of the machine. If it is right, confirm it as docs/operate/clocks.md says.
        - alert: BourseExchangeTimeSkew
          expr: |-
            abs(bourse_exchange_clock_skew_seconds) > 1 and on (namespace, pod) bourse_exchange_leader == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the exchange's time is {{ $value }} s from the clock of its leader"
            description: Timestamps and trading hours are off by as much. A difference of up to five minutes shrinks by itself. Check NTP on the machine.
        - alert: BourseNodeClocksDiffer
          expr: |-
            max by (namespace) (bourse_exchange_clock_skew_seconds) - min by (namespace) (bourse_exchange_clock_skew_seconds) > 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the clocks of the exchange's nodes differ by {{ $value }} s"
            description: Check NTP on the machine whose bourse_exchange_clock_skew_seconds is furthest from 0.
        - alert: BourseClockSkew
          expr: |-
            abs(bourse_clock_seconds - timestamp(bourse_clock_seconds)) > 10
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the clock of {{ $labels.pod }} is {{ $value }} s from that of Prometheus"
            description: Signatures, tokens and second factors depend on the time of day. Check NTP on both machines.
        - alert: BourseLeaderUnreachable
          expr: |-
            sum by (namespace) (bourse_exchange_clients_relayed) > 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "{{ $value }} gateways reach the exchange's leader only through another node"
            description: Trading goes on, but more slowly. Check the network between the gateways and the leader, in both directions.
        - alert: BourseUpgradeUnfinished
          expr: |-
            bourse_exchange_version_offered > bourse_exchange_version
          for: 60m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has waited for an hour to switch the version"
            description: Another node is down, runs the earlier release, or has cluster.max-version. Upgrade it, or take this node back.
        - alert: BourseExchangeNodeLost
          expr: |-
            count by (namespace) (bourse_exchange_leader) < max by (namespace) (bourse_exchange_members)
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "only {{ $value }} nodes of the exchange are running"
            description: Trading continues, but the failure of another node can stop it. Start the missing node.
        - alert: BourseGatewayAbsent
          expr: |-
            absent(bourse_gateway_exchange_connected)
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: no gateway has metrics
            description: Clients cannot send orders. Check the pod of bourse-gateway and its log.
        - alert: BourseGatewayDisconnected
          expr: |-
            max by (namespace) (bourse_gateway_exchange_connected) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: no gateway has a connection to the exchange
            description: Orders are rejected with status 503. Check whether the exchange has a leader, then the network between gateway and exchange (UDP 9700 to 9729).
        - alert: BourseGatewayWithoutDatabase
          expr: |-
            min by (namespace) (bourse_gateway_database_connected) == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: a gateway has no connection to PostgreSQL
            description: Users can sign in and trade, but changes of users are rejected with status 503. Check PostgreSQL, and the secret bourse-database.
        - alert: BourseWebhooksFailing
          expr: |-
            sum by (namespace, service) (increase(bourse_gateway_webhooks_total{outcome="failed"}[10m])) > 0
              unless sum by (namespace, service) (increase(bourse_gateway_webhooks_total{outcome="delivered"}[10m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: the bank or the identity service receives no webhooks
            description: Payments or identity checks wait, and go on when the service answers again. The gateway logs the first failure. Check the service and its address.
        - alert: BourseAccountsLiquidated
          expr: |-
            max by (namespace) (increase(bourse_gateway_margin_reports_total{state="liquidation"}[10m])) > 0
              or max by (namespace) (bourse_gateway_margin_accounts{state="liquidation"}) > 0
          for: 0m
          labels:
            severity: warning
          annotations:
            summary: accounts are below their maintenance margin, and are liquidated
            description: The log of the gateway names them, and GET /v1/margin lists those that still wait. If nothing can trade, see "Loans at risk" in docs/operate/operations.md.
        - alert: BourseMarginDeficit
          expr: |-
            max by (namespace, asset) (bourse_gateway_margin_deficit) > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "accounts owe {{ $value | humanize }} {{ $labels.asset }} more than they have"
            description: This is a loss of the exchange unless the owners pay. GET /v1/margin lists them first. See "Loans at risk" in docs/operate/operations.md.
        - alert: BourseAssetMissing
          expr: |-
            max by (namespace, asset) (bourse_gateway_margin_missing) > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "the exchange has lent {{ $value | humanize }} {{ $labels.asset }} more than it has"
            description: The last withdrawals of this asset would be refused. Deposit the missing amount to account 0.
        - alert: BourseOrdersUnanswered
          expr: |-
            sum by (namespace) (increase(bourse_gateway_commands_unanswered_total[5m])) > 0
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: "{{ $value | humanize }} commands got no answer from the exchange"
            description: 'Clients do not know whether they were executed, and send them again. The failure of a leader causes one burst. If there are more, check the logs of the nodes.'
        - alert: BourseOrdersSlow
          expr: |-
            max by (namespace) (bourse_hop_seconds{hop="exchange.command",quantile="0.99"}) > 0.05
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the p99 latency of commands is {{ $value | humanizeDuration }}"
            description: Check the CPU of the leader, the speed of its disk, and the network between the nodes.
        - alert: BourseDiskFilling
          expr: |-
            bourse_exchange_disk_free_bytes < 2e9
              or predict_linear(bourse_exchange_disk_free_bytes[1h], 4 * 3600) < 0
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: "the disk of {{ $labels.pod }} will soon be full"
            description: A node ends if there is no space for its journal. Enlarge the volume, or lower exchange.retained-output-bytes or exchange.retained-snapshots.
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
            description: Until this works, it deletes nothing, and it ends when its disk is full. Check the folder or command of exchange.archive. The log has the error.
        - alert: BourseArchiveHasGap
          expr: |-
            bourse_exchange_archive_gap == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the archive of {{ $labels.pod }} lacks a part of the journal"
            description: No restore can reach a moment in this part, and no report can be built from it again. Make a backup now, and keep the archives of the other nodes. Nodes that share one folder fill each other's gaps.
        - alert: BourseArchiveLate
          expr: |-
            bourse_archive_lag_seconds > 300
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the second site {{ $labels.pod }} is {{ $value | humanizeDuration }} behind the exchange"
            description: If the exchange is lost now, so are the commands of this time. Check whether the node archives its journal (bourse_exchange_archive_waiting), and whether the second site can read the archive.
        - alert: BourseNodeHealing
          expr: |-
            bourse_exchange_healing == 1
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.pod }} has been out of the exchange for 15 minutes"
            description: It waits for other nodes, or fetches from them. Its /health/ready gives the reason, and docs/operate/repair.md the cure.
        - alert: BourseNodeDamaged
          expr: |-
            bourse_exchange_damaged_files > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has a damaged file that it cannot repair"
            description: Its log names the file. Bring all nodes up, so that it can fetch a good copy. See docs/operate/repair.md.
        - alert: BourseNodeRepaired
          expr: |-
            bourse_exchange_repairs > 0
              unless bourse_exchange_repairs == bourse_exchange_repairs offset 1h
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has repaired a damaged file"
            description: Nothing is lost, and its log names the file. If this happens again, replace the disk.
        - alert: BourseScrubStopped
          expr: |-
            changes(bourse_exchange_scrub_bytes[1h]) == 0
              and bourse_exchange_scrub_bytes offset 1h
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has not checked its files for an hour"
            description: Damage could stay unnoticed until the others have deleted the original. Check its /health/ready, and exchange.scrub-interval.
        - alert: BourseSnapshotsStopped
          expr: |-
            changes(bourse_exchange_snapshots[1h]) == 0
              and changes(bourse_exchange_commands[1h]) > 0
              and bourse_exchange_commands offset 1h
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.pod }} has taken no snapshot for an hour"
            description: Without snapshots, a restart takes longer and old files of the journal stay on the disk. The log of the node has the error.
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
            summary: "{{ $labels.pod }} no longer follows the exchange"
            description: 'Its users see old data. The log has the reason. After a restart, it continues from its newest snapshot.'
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
            description: 'The log names the user and the cause. Sessions need less memory in the exchange with fewer open orders. No report is lost, and the other gateways go on. Clients continue when they log on again.'
        - alert: BourseNoRecentBackup
          expr: |-
            time() - (kube_cronjob_status_last_successful_time{cronjob="bourse-backup"}
              or kube_cronjob_created{cronjob="bourse-backup"}) > 26 * 3600
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: "no backup was made and verified for more than a day"
            description: 'Read the log of the last job of bourse-backup, and make a backup by hand as k8s/README.md shows.'
        - alert: BourseStoreReplaced
          expr: max by (namespace, store) (bourse_gateway_store_mismatch) == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the store {{ $labels.store }} is empty, foreign or an old copy, and the next start of a gateway will fail"
            description: 'Trading goes on. The log of a gateway says what it has found. Put the right store back, or accept this one with gateway.accept.'
        - alert: BourseChatAndNewsNotStored
          expr: max by (namespace) (bourse_web_storing) == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "chat and news do not reach PostgreSQL, so a backup lacks the newest"
            description: 'Check PostgreSQL and the log of a web pod. Chat and news go on, and their copy catches up by itself.'
        - alert: BourseRecordsIncomplete
          expr: |-
            max by (namespace, model) (bourse_reader_stopped{model=~"reporting|history"}) > 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.model }} has stopped to record the exchange"
            description: 'It waits for an output that no archive has, or its store is that of another exchange. /health/ready gives the reason and the way on. See "A reader has fallen behind" in docs/operate/backup.md.'
        - alert: BourseOutputsMissed
          expr: |-
            max by (namespace) (delta(bourse_reader_outputs_missed{model=~"reporting|history"}[1h])) > 0
              or max by (namespace) (delta(bourse_reporting_reconciliation_missing[1h])) > 0
              or max by (namespace) (delta(bourse_feed_exchange_missed[1h])) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "records or the analysis have a new gap"
            description: 'No node and no archive had some outputs. Give the nodes an archive, so that it does not happen again. See "A reader has fallen behind" in docs/operate/backup.md.'
        - alert: BourseReconciliationDiffers
          expr: |-
            max by (namespace) (bourse_reporting_reconciliation_differences) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the reports disagree with the exchange"
            description: 'The exchange is right. "bourse report reconciliation" lists the accounts. After an accepted gap, they differ for seven days. Otherwise somebody has changed the tables: drop the schema reporting, and it is built again from the archive.'
        - alert: BourseReconciliationOverdue
          expr: |-
            max by (namespace) (bourse_reporting_reconciliation_overdue_seconds) > 1800
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the reports are not being reconciled"
            description: 'The log of the process that writes the reports has the reason. Usually the reports are behind the newest snapshot of the exchange.'
        - alert: BourseReportsBehind
          expr: |-
            max by (namespace) (bourse_reporting_lag_seconds) > 60
              or sum by (namespace) (bourse_reporting_writing) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "reports do not have the newest trades"
            description: 'Trading goes on, and the exchange keeps the outputs. Check PostgreSQL first. /health/ready of the pods of reporting gives the reason. The reports then catch up.'
