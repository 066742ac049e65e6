# Users, sessions, API keys, alerts and the console. They are stored in PostgreSQL, so any pod serves any client. Each
# pod remembers the database on its volume, to detect a lost one. An exchange runs its gateway instead.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-admin
  labels:
    app.kubernetes.io/component: admin
spec:
  serviceName: bourse-admin
  replicas: 1
  podManagementPolicy: Parallel
  minReadySeconds: 5
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: admin
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse
        app.kubernetes.io/component: admin
    spec:
      serviceAccountName: bourse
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
              app.kubernetes.io/name: bourse
              app.kubernetes.io/component: admin
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
              app.kubernetes.io/component: admin
      containers:
        - name: admin
          image: bourse:0.4.0
          args: [start, admin]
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
                  key: gateway
            - name: HZ_LITEMEMBER_ENABLED
              value: "true"
            - name: BOURSE_GATEWAY_HOST
              value: 0.0.0.0
            - name: BOURSE_GATEWAY_PORT
              value: "8090"
            # The Ingress terminates TLS.
            - name: BOURSE_GATEWAY_PLAIN
              value: "true"
            - name: BOURSE_GATEWAY_FOLDER
              value: /data/gateway
            - name: BOURSE_GATEWAY_SECRET_FILE
              value: /etc/bourse-gateway/secret
            - name: BOURSE_GATEWAY_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: bourse-database-gateway
                  key: url
            # Used at the first start only. Without it, one pod writes a random password to its folder.
            - name: BOURSE_GATEWAY_OPERATOR_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: bourse-operator
                  key: password
                  optional: true
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # Adds the DNS names of the Service.
            - name: BOURSE_HTTP_ALLOWED_HOSTS
              value: $(BOURSE_HTTP_ALLOWED_HOSTS),bourse-admin,bourse-admin.$(NAMESPACE),bourse-admin.$(NAMESPACE).svc,bourse-admin.$(NAMESPACE).svc.cluster.local
          ports:
            - name: cluster
              containerPort: 5701
            - name: management
              containerPort: 9080
            - name: http
              containerPort: 8090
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
              cpu: 250m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: gateway-secret
              mountPath: /etc/bourse-gateway
              readOnly: true
            - name: cluster
              mountPath: /etc/bourse
              readOnly: true
            - name: data
              mountPath: /data
            - name: temporary
              mountPath: /tmp
      volumes:
        # All pods have the same secret.
        - name: gateway-secret
          secret:
            secretName: bourse-gateway
            defaultMode: 0440
            items:
              - key: secret
                path: secret
        - name: cluster
          configMap:
            name: bourse-cluster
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
            storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-admin
  labels:
    app.kubernetes.io/component: admin
spec:
  selector:
    app.kubernetes.io/name: bourse
    app.kubernetes.io/component: admin
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bourse-admin
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: admin
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-admin
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: admin
  policyTypes: ["Ingress"]
  ingress:
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values: ["web", "history"]
      ports:
        - protocol: TCP
          port: http
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: bourse-admin
spec:
  groups:
    - name: bourse-admin
      rules:
        # With absent() alone, a deployment in another namespace would hide the loss.
        - alert: BourseAdminAbsent
          expr: |-
            count by (namespace) (last_over_time(bourse_gateway_database_connected[1h]))
              unless count by (namespace) (bourse_gateway_database_connected)
              or on () absent(bourse_gateway_database_connected)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: no admin process is reporting metrics
            description: Users cannot log in, and their alerts do not fire. Check the bourse-admin pods and their logs.
