# The exchange: three nodes, of which two must run. Each has its journal on its own volume.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-exchange
  labels:
    app.kubernetes.io/component: exchange
spec:
  serviceName: bourse-exchange
  replicas: 3
  # All pods start at once, because none is ready before a majority runs.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: exchange
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse-trading
        app.kubernetes.io/component: exchange
    spec:
      serviceAccountName: bourse-trading
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        # Keeps files private when the volume is mounted again.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse-trading
              app.kubernetes.io/component: exchange
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse-trading
              app.kubernetes.io/component: exchange
      containers:
        - name: exchange
          image: bourse:0.4.0
          args: [start, exchange]
          workingDir: /tmp
          imagePullPolicy: IfNotPresent
          envFrom:
            - configMapRef:
                name: bourse-trading
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: BOURSE_NODE_NAME
              value: $(POD_NAME)
            - name: BOURSE_REDIS_URL
              valueFrom:
                secretKeyRef:
                  name: bourse-redis
                  key: reader
            - name: BOURSE_EXCHANGE_NODE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
            - name: BOURSE_EXCHANGE_DIRECTORY
              value: /data/node
            - name: BOURSE_EXCHANGE_SECRETS
              value: /etc/bourse-exchange
            # Each command is written to the disk before it is answered.
            - name: BOURSE_EXCHANGE_SYNC_LEVEL
              value: "1"
          ports:
            - name: management
              containerPort: 9080
          startupProbe:
            httpGet:
              path: /health/live
              port: management
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /health/live
              port: management
            periodSeconds: 5
            timeoutSeconds: 2
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: management
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          resources:
            requests:
              cpu: "1"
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
            - name: exchange-secrets
              mountPath: /etc/bourse-exchange
              readOnly: true
            - name: data
              mountPath: /data
            - name: shared-memory
              mountPath: /dev/shm
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: exchange-secrets
          secret:
            secretName: bourse-exchange
            defaultMode: 0440
        # Buffers of the media driver. They count as memory of the container.
        - name: shared-memory
          emptyDir:
            medium: Memory
            sizeLimit: 512Mi
        - name: temporary
          emptyDir:
            sizeLimit: 256Mi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 50Gi
---
# The names of the nodes. They include nodes that are not ready, because the nodes find each other with them.
apiVersion: v1
kind: Service
metadata:
  name: bourse-exchange
  labels:
    app.kubernetes.io/component: exchange
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: bourse-trading
    app.kubernetes.io/component: exchange
  ports:
    - name: management
      port: 9080
      targetPort: management
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bourse-exchange
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: exchange
