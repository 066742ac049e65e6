# Order entry over FIX and the binary protocol. A member can log on to any pod, and a pod tracks only its own members,
# so more replicas add capacity. Each has a volume for snapshots of FIX market data.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-fix
  labels:
    app.kubernetes.io/component: fix
spec:
  serviceName: bourse-fix
  replicas: 2
  # The pods are independent, so both can start at once.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: fix
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse-trading
        app.kubernetes.io/component: fix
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
              app.kubernetes.io/component: fix
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse-trading
              app.kubernetes.io/component: fix
      containers:
        - name: fix
          image: bourse:0.4.0
          args: [start, fix]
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
            - name: BOURSE_FIX_HOST
              value: 0.0.0.0
            - name: BOURSE_FIX_BINARY_PORT
              value: "8095"
            # At logon, the gateway's query model supplies a member's orders and balances.
            - name: BOURSE_SESSIONS_GATEWAY
              value: http://bourse-gateway
            - name: BOURSE_FIX_FOLDER
              value: /data/fix
            - name: BOURSE_GATEWAY_TLS_CERTIFICATE
              value: /etc/bourse-fix/tls.crt
            - name: BOURSE_GATEWAY_TLS_KEY
              value: /etc/bourse-fix/tls.key
            - name: BOURSE_GATEWAY_SECRET_FILE
              value: /etc/bourse-gateway/secret
            # The process contains a gateway, which checks the keys of logons and writes the audit log.
            - name: BOURSE_GATEWAY_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: bourse-database-gateway
                  key: url
          ports:
            - name: management
              containerPort: 9080
            - name: fix
              containerPort: 9878
            - name: binary
              containerPort: 8095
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
            - name: gateway-secret
              mountPath: /etc/bourse-gateway
              readOnly: true
            - name: certificate
              mountPath: /etc/bourse-fix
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
            items:
              - key: gateway
                path: gateway
        # All gateways have the same secret.
        - name: gateway-secret
          secret:
            secretName: bourse-gateway
            defaultMode: 0440
            items:
              - key: secret
                path: secret
        - name: certificate
          secret:
            secretName: bourse-fix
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
            storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-fix
  labels:
    app.kubernetes.io/component: fix
spec:
  selector:
    app.kubernetes.io/name: bourse-trading
    app.kubernetes.io/component: fix
  ports:
    - name: fix
      port: 9878
      targetPort: fix
    - name: binary
      port: 8095
      targetPort: binary
  # Keeps the addresses of clients, which the limits and the networks of keys need.
  type: LoadBalancer
  externalTrafficPolicy: Local
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bourse-fix
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: fix
