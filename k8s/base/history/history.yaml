# Records ticks and signals in a volume, and answers queries of past days. One pod writes the files.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-history
  labels:
    app.kubernetes.io/component: history
spec:
  serviceName: bourse-history
  replicas: 1
  minReadySeconds: 5
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: history
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse
        app.kubernetes.io/component: history
    spec:
      serviceAccountName: bourse
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
              app.kubernetes.io/component: history
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
              app.kubernetes.io/component: history
      containers:
        - name: history
          image: bourse:0.4.0
          args: [start, history]
          workingDir: /tmp
          imagePullPolicy: IfNotPresent
          envFrom:
            - configMapRef:
                name: bourse-settings
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: BOURSE_CLUSTER_HOST
              value: $(POD_IP)
            - name: BOURSE_NODE_NAME
              value: $(POD_NAME)
            # The overlay must set it: see settings.env.
            - name: BOURSE_TRADING_ENABLED
              valueFrom:
                configMapKeyRef:
                  name: bourse-settings
                  key: BOURSE_TRADING_ENABLED
            - name: BOURSE_REDIS_URL
              valueFrom:
                secretKeyRef:
                  name: bourse-redis
                  key: reader
            # Pods join as lite members without data of the cluster, so they can start and stop at any time.
            - name: HZ_LITEMEMBER_ENABLED
              value: "true"
            - name: BOURSE_HISTORY_HOST
              value: 0.0.0.0
            - name: BOURSE_HISTORY_PORT
              value: "8094"
            - name: BOURSE_HISTORY_FOLDER
              value: /data/history
            # Supplies the public key and the revoked sessions. To trust one key only, set BOURSE_SESSIONS_GATEWAY_KEY.
            - name: BOURSE_SESSIONS_GATEWAY
              value: $(BOURSE_WEB_GATEWAY)
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # Adds the DNS names of the Service.
            - name: BOURSE_HTTP_ALLOWED_HOSTS
              value: $(BOURSE_HTTP_ALLOWED_HOSTS),bourse-history,bourse-history.$(NAMESPACE),bourse-history.$(NAMESPACE).svc,bourse-history.$(NAMESPACE).svc.cluster.local
          ports:
            - name: cluster
              containerPort: 5701
            - name: management
              containerPort: 9080
            - name: http
              containerPort: 8094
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
          # Wait until new connections go to other pods, then stop the server.
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            requests:
              cpu: 500m
              memory: 3Gi
            limits:
              memory: 3Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: cluster
              mountPath: /etc/bourse
              readOnly: true
            - name: data
              mountPath: /data
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: cluster
          configMap:
            name: bourse-cluster
        - name: temporary
          emptyDir:
            sizeLimit: 2Gi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 50Gi
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-history
  labels:
    app.kubernetes.io/component: history
spec:
  selector:
    app.kubernetes.io/name: bourse
    app.kubernetes.io/component: history
  ports:
    - name: http
      port: 80
      targetPort: http
---
# Requests need an access token.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-history
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: history
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - protocol: TCP
          port: http
---
# These groups poll for revoked sessions every second.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-sessions
spec:
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: ["marketdata", "history"]
  policyTypes: ["Egress"]
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values: ["admin", "gateway"]
      ports:
        - protocol: TCP
          port: http
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: bourse-history
spec:
  groups:
    - name: bourse-history
      rules:
        # With absent() alone, a deployment in another namespace would hide the loss.
        - alert: BourseHistoryAbsent
          expr: |-
            count by (namespace) (last_over_time(bourse_history_parquet_bytes[1h]))
              unless count by (namespace) (bourse_history_parquet_bytes)
              or on () absent(bourse_history_parquet_bytes)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: no history process is reporting metrics
            description: Nothing is being recorded, and history can only catch up as far as the replay logs reach. Check the bourse-history pod and its volume.
        # A process counts its loss as it starts, which can be before its first scrape.
        - alert: BourseHistoryGap
          expr: |-
            sum by (namespace) (increase(bourse_history_batches_lost_total[1h]) > 0
              or (bourse_history_batches_lost_total > 0 unless bourse_history_batches_lost_total offset 1h))
          for: 0m
          labels:
            severity: critical
          annotations:
            summary: the history has missed ticks, bars or signals
            description: Instruments that are recomputed will have the same gap. Resend or import the market data of the outage. See docs/guides/corrections.md.
