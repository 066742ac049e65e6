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
        - alert: BourseWarmUpsFailing
          expr: sum by (namespace) (rate(bourse_data_warmup_failures_total[5m])) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "warm-ups from the history keep failing"
            description: Corrections and imports are not reaching the live states. Check the history group and its disk.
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
        - alert: BourseClockSkew
          expr: |-
            abs(bourse_clock_seconds - timestamp(bourse_clock_seconds)) > 10
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "the clock on {{ $labels.pod }} differs from the Prometheus clock by {{ $value }} s"
            description: Signatures, tokens and 2FA codes depend on accurate time. Check NTP on both machines.
        - alert: BourseGatewayWithoutDatabase
          expr: |-
            min by (namespace) (bourse_gateway_database_connected) == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: an admin or gateway process cannot reach PostgreSQL
            description: Users can still log in, but changes to users are rejected with status 503. Check PostgreSQL and the bourse-database-gateway secret.
        - alert: BourseStoreReplaced
          expr: max by (namespace, store) (bourse_gateway_store_mismatch) == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "the {{ $labels.store }} store is empty, outdated or from another deployment, so the next admin or gateway startup will fail"
            description: Running processes continue. See their log for details. Restore the correct store, or accept this one with gateway.accept.
        - alert: BourseChatAndNewsNotStored
          expr: max by (namespace) (bourse_web_storing) == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: chat and news are not being written to PostgreSQL, so backups will miss the latest items
            description: Check PostgreSQL and the web pod logs. Chat and news keep working, and the database catches up automatically.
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
