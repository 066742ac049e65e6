# Writes the reports to PostgreSQL and answers with them. Two equal pods: one writes, the other replaces it, and both
# answer. Each has the live reports in its memory, and their snapshots on its volume.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-reporting
  labels:
    app.kubernetes.io/component: reporting
spec:
  serviceName: bourse-reporting
  replicas: 2
  # The pods are independent, so both can start at once.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: reporting
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse-trading
        app.kubernetes.io/component: reporting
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
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse-trading
              app.kubernetes.io/component: reporting
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse-trading
              app.kubernetes.io/component: reporting
      containers:
        - name: reporting
          image: bourse:0.4.0
          args: [start, reporting]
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
            - name: BOURSE_EXCHANGE_CLIENT_HOST
              value: $(POD_IP)
            - name: BOURSE_EXCHANGE_SECRETS
              value: /etc/bourse-exchange
            - name: BOURSE_REPORTING_HOST
              value: 0.0.0.0
            - name: BOURSE_REPORTING_PORT
              value: "8093"
            - name: BOURSE_REPORTING_SNAPSHOT_FOLDER
              value: /data/reporting
            - name: BOURSE_REPORTING_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: bourse-database-reporting
                  key: url
            # The gateway gives its public key, the ended sessions and the accounts of traders.
            - name: BOURSE_SESSIONS_GATEWAY
              value: http://bourse-gateway
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # Adds the DNS names of the Service.
            - name: BOURSE_HTTP_ALLOWED_HOSTS
              value: $(BOURSE_HTTP_ALLOWED_HOSTS),bourse-reporting,bourse-reporting.$(NAMESPACE),bourse-reporting.$(NAMESPACE).svc,bourse-reporting.$(NAMESPACE).svc.cluster.local
          ports:
            - name: management
              containerPort: 9080
            - name: http
              containerPort: 8093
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
            - name: shared-memory
              mountPath: /dev/shm
            - name: data
              mountPath: /data
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: exchange-secrets
          secret:
            secretName: bourse-exchange
            defaultMode: 0440
            items:
              - key: reader
                path: reader
        # Buffers of the media driver. They count as memory of the container.
        - name: shared-memory
          emptyDir:
            medium: Memory
            sizeLimit: 768Mi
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
            storage: 2Gi
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-reporting
  labels:
    app.kubernetes.io/component: reporting
spec:
  selector:
    app.kubernetes.io/name: bourse-trading
    app.kubernetes.io/component: reporting
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bourse-reporting
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: reporting
