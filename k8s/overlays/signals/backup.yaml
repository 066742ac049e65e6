# Each night, a backup of all stores and secrets, which the next container then verifies.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: bourse-backup
  labels:
    app.kubernetes.io/component: backup
spec:
  schedule: "17 2 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A backup that hangs must not hold up the next one.
      activeDeadlineSeconds: 72000
      template:
        metadata:
          labels:
            app.kubernetes.io/name: bourse
            app.kubernetes.io/component: backup
        spec:
          restartPolicy: Never
          serviceAccountName: bourse
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            fsGroup: 65532
            # Keeps files private when the volume is mounted again.
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          # The volume of the history is attached to one machine.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      app.kubernetes.io/component: history
          initContainers:
            - name: backup
              image: bourse:0.4.0
              args: [backup, /backup/bourse, --keep=14]
              workingDir: /tmp
              imagePullPolicy: IfNotPresent
              envFrom:
                - configMapRef:
                    name: bourse-settings
              env:
                # Joins the cluster as a lite member to fetch the pipeline's state.
                - name: BOURSE_CLUSTER_HOST
                  valueFrom:
                    fieldRef:
                      fieldPath: status.podIP
                - name: HZ_LITEMEMBER_ENABLED
                  value: "true"
                - name: BOURSE_REDIS_COPY
                  value: /tmp/configuration.json
                - name: BOURSE_GATEWAY_SECRET_FILE
                  value: /etc/bourse-gateway/secret
                - name: BOURSE_HISTORY_FOLDER
                  value: /history/history
                - name: BOURSE_REDIS_URL
                  valueFrom:
                    secretKeyRef:
                      name: bourse-redis
                      key: backup
                - name: BOURSE_GATEWAY_DATABASE_URL
                  valueFrom:
                    secretKeyRef:
                      name: bourse-database-gateway
                      key: url
                - name: BOURSE_WEB_DATABASE_URL
                  valueFrom:
                    secretKeyRef:
                      name: bourse-database-web
                      key: url
              ports:
                - name: cluster
                  containerPort: 5701
              resources:
                requests:
                  cpu: 500m
                  memory: 2Gi
                limits:
                  memory: 2Gi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop:
                    - ALL
              volumeMounts:
                - name: backup
                  mountPath: /backup
                - name: gateway-secret
                  mountPath: /etc/bourse-gateway
                  readOnly: true
                - name: cluster
                  mountPath: /etc/bourse
                  readOnly: true
                - name: history
                  mountPath: /history
                  readOnly: true
                - name: temporary
                  mountPath: /tmp
          containers:
            - name: verify
              image: bourse:0.4.0
              args: [verify, /backup/bourse]
              workingDir: /tmp
              imagePullPolicy: IfNotPresent
              resources:
                requests:
                  cpu: 500m
                  memory: 2Gi
                limits:
                  memory: 2Gi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop:
                    - ALL
              volumeMounts:
                - name: backup
                  mountPath: /backup
                - name: temporary
                  mountPath: /tmp
          volumes:
            - name: cluster
              configMap:
                name: bourse-cluster
            - name: backup
              persistentVolumeClaim:
                claimName: bourse-backup
            - name: history
              persistentVolumeClaim:
                claimName: data-bourse-history-0
            - name: gateway-secret
              secret:
                secretName: bourse-gateway
                defaultMode: 0440
            - name: temporary
              emptyDir:
                sizeLimit: 2Gi
---
# PostgreSQL. Its address differs between clusters, so only its port is set.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-backup
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: backup
  policyTypes: ["Egress"]
  egress:
    - ports:
        - protocol: TCP
          port: 5432
---
# The backups, with all secrets. Choose a storage class whose disks are at another site. A restore reads them in all zones.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: bourse-backup
spec:
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 500Gi
