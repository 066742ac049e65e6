# The claims have the names that the StatefulSets will look for. Each job fills one of them.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data-bourse-history-0}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data-bourse-exchange-0}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data-bourse-exchange-1}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data-bourse-exchange-2}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}

  - apiVersion: batch/v1
    kind: Job
    metadata: {name: bourse-restore-stores, labels: {app.kubernetes.io/component: restore}}
    spec:
      backoffLimit: 0
      template:
        metadata: &labels
          labels: {app.kubernetes.io/name: bourse-trading, app.kubernetes.io/component: backup}
        spec:
          <<: &pod
            restartPolicy: Never
            automountServiceAccountToken: false
            enableServiceLinks: false
            securityContext:
              runAsNonRoot: true
              runAsUser: 65532
              runAsGroup: 65532
              fsGroup: 65532
              fsGroupChangePolicy: OnRootMismatch
              seccompProfile: {type: RuntimeDefault}
          containers:
            - <<: &container
                name: restore
                image: bourse:0.4.0
                workingDir: /tmp
                envFrom: [{configMapRef: {name: bourse-restore}}]
                resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {memory: 2Gi}}
                securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
                volumeMounts:
                  - {name: backup, mountPath: /backup}
                  - {name: archive, mountPath: /archive}
                  - {name: data, mountPath: /data}
                  - {name: temporary, mountPath: /tmp}
              args: [restore, /backup/bourse, "--only=database,redis,history", --timeline=$(TIMELINE),
                     --exchange.archive=/archive/journal, --history.folder=/data/history, --losses=/backup/lost-$(TIMELINE)]
              env:
                - {name: BOURSE_REDIS_URL, valueFrom: {secretKeyRef: {name: bourse-redis, key: default}}}
                - {name: BOURSE_GATEWAY_DATABASE_URL, valueFrom: {secretKeyRef: {name: bourse-database-gateway, key: url}}}
                - {name: BOURSE_REPORTING_DATABASE_URL, valueFrom: {secretKeyRef: {name: bourse-database-reporting, key: url}}}
                - {name: BOURSE_WEB_DATABASE_URL, valueFrom: {secretKeyRef: {name: bourse-database-web, key: url}}}
          volumes:
            - &backup {name: backup, persistentVolumeClaim: {claimName: bourse-backup}}
            - &archive {name: archive, persistentVolumeClaim: {claimName: bourse-archive}}
            - &temporary {name: temporary, emptyDir: {}}
            - {name: data, persistentVolumeClaim: {claimName: data-bourse-history-0}}

  - apiVersion: batch/v1
    kind: Job
    metadata: {name: bourse-restore-node-0, labels: {app.kubernetes.io/component: restore}}
    spec:
      backoffLimit: 0
      template:
        metadata: *labels
        spec:
          <<: *pod
          containers:
            - <<: *container
              args: [restore, /backup/bourse, --only=exchange, --timeline=$(TIMELINE), --exchange.node=0,
                     --exchange.members=3, --exchange.archive=/archive/journal, --exchange.directory=/data/node]
          volumes: [*backup, *archive, *temporary, {name: data, persistentVolumeClaim: {claimName: data-bourse-exchange-0}}]

  - apiVersion: batch/v1
    kind: Job
    metadata: {name: bourse-restore-node-1, labels: {app.kubernetes.io/component: restore}}
    spec:
      backoffLimit: 0
      template:
        metadata: *labels
        spec:
          <<: *pod
          containers:
            - <<: *container
              args: [restore, /backup/bourse, --only=exchange, --timeline=$(TIMELINE), --exchange.node=1,
                     --exchange.members=3, --exchange.archive=/archive/journal, --exchange.directory=/data/node]
          volumes: [*backup, *archive, *temporary, {name: data, persistentVolumeClaim: {claimName: data-bourse-exchange-1}}]

  - apiVersion: batch/v1
    kind: Job
    metadata: {name: bourse-restore-node-2, labels: {app.kubernetes.io/component: restore}}
    spec:
      backoffLimit: 0
      template:
        metadata: *labels
        spec:
          <<: *pod
          containers:
            - <<: *container
              args: [restore, /backup/bourse, --only=exchange, --timeline=$(TIMELINE), --exchange.node=2,
                     --exchange.members=3, --exchange.archive=/archive/journal, --exchange.directory=/data/node]
          volumes: [*backup, *archive, *temporary, {name: data, persistentVolumeClaim: {claimName: data-bourse-exchange-2}}]
