# The claims have the names that the StatefulSets will look for.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-bourse-history-0}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
---
# One member gets the pipeline's state. The others start empty, and replicate it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: analysis-bourse-state-0}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: bourse-restore, labels: {app.kubernetes.io/component: restore}}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels: {app.kubernetes.io/name: bourse, app.kubernetes.io/component: backup}
    spec:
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
        - name: restore
          image: bourse:0.4.0
          args: [restore, /backup/bourse, "--only=database,redis,history,analysis", --history.folder=/history/history]
          workingDir: /tmp
          envFrom: [{configMapRef: {name: bourse-settings}}]
          env:
            - {name: BOURSE_REDIS_URL, valueFrom: {secretKeyRef: {name: bourse-redis, key: default}}}
            - {name: BOURSE_GATEWAY_DATABASE_URL, valueFrom: {secretKeyRef: {name: bourse-database-gateway, key: url}}}
            - {name: BOURSE_WEB_DATABASE_URL, valueFrom: {secretKeyRef: {name: bourse-database-web, key: url}}}
          resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {memory: 2Gi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: backup, mountPath: /backup}
            - {name: history, mountPath: /history}
            - {name: analysis, mountPath: /data}
            - {name: cluster, mountPath: /etc/bourse, readOnly: true}
            - {name: temporary, mountPath: /tmp}
      volumes:
        - {name: backup, persistentVolumeClaim: {claimName: bourse-backup}}
        - {name: history, persistentVolumeClaim: {claimName: data-bourse-history-0}}
        - {name: analysis, persistentVolumeClaim: {claimName: analysis-bourse-state-0}}
        - {name: cluster, configMap: {name: bourse-cluster}}
        - {name: temporary, emptyDir: {}}
