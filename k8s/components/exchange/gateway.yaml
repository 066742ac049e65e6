# Accepts orders. The pods are equal: users, sessions and keys are in PostgreSQL, and any pod serves any client. Each
# has a volume for snapshots of its model, which has the history of trades.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-gateway
  labels:
    app.kubernetes.io/component: gateway
spec:
  serviceName: bourse-gateway
  replicas: 2
  # The pods are independent, so both can start at once.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: gateway
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse-trading
        app.kubernetes.io/component: gateway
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
              app.kubernetes.io/component: gateway
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse-trading
              app.kubernetes.io/component: gateway
      containers:
        - name: gateway
          image: bourse:0.4.0
          args: [start, gateway]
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
                  key: gateway
            - name: BOURSE_EXCHANGE_CLIENT_HOST
              value: $(POD_IP)
            - name: BOURSE_EXCHANGE_SECRETS
              value: /etc/bourse-exchange
            - name: BOURSE_GATEWAY_HOST
              value: 0.0.0.0
            - name: BOURSE_GATEWAY_PORT
              value: "8090"
            - name: BOURSE_GATEWAY_BINARY
              value: "true"
            # The Ingress or Gateway in front of the Service terminates TLS.
            - name: BOURSE_GATEWAY_PLAIN
              value: "true"
            - name: BOURSE_ROUTING_WEB
              value: http://bourse-web
            - name: BOURSE_GATEWAY_FOLDER
              value: /data/gateway
            - name: BOURSE_GATEWAY_SECRET_FILE
              value: /etc/bourse-gateway/secret
            - name: BOURSE_GATEWAY_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: bourse-database-gateway
                  key: url
            # Used at the first start only. Without it, the gateway writes a random password to its folder.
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
              value: $(BOURSE_HTTP_ALLOWED_HOSTS),bourse-gateway,bourse-gateway.$(NAMESPACE),bourse-gateway.$(NAMESPACE).svc,bourse-gateway.$(NAMESPACE).svc.cluster.local
          ports:
            - name: management
              containerPort: 9080
            - name: http
              containerPort: 8090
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
  name: bourse-gateway
  labels:
    app.kubernetes.io/component: gateway
spec:
  selector:
    app.kubernetes.io/name: bourse-trading
    app.kubernetes.io/component: gateway
  ports:
    - name: http
      port: 80
      targetPort: http
    - name: binary
      port: 8095
      targetPort: binary
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bourse-gateway
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: gateway
