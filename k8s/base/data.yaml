# Receives the feeds. It is a StatefulSet: see docs/internals/decisions/0008-kubernetes-workloads.md.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-data
  labels:
    app.kubernetes.io/component: data
spec:
  serviceName: bourse-cluster
  replicas: 1
  podManagementPolicy: Parallel
  minReadySeconds: 10
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: data
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse
        app.kubernetes.io/component: data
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
              app.kubernetes.io/component: data
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
              app.kubernetes.io/component: data
      containers:
        - name: data
          image: bourse:0.4.0
          args: [start, data]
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
            - name: BOURSE_REDIS_URL
              valueFrom:
                secretKeyRef:
                  name: bourse-redis
                  key: reader
            # Address to which the nodes of the exchange send outputs.
            - name: BOURSE_EXCHANGE_CLIENT_HOST
              value: $(POD_IP)
            - name: BOURSE_EXCHANGE_SECRETS
              value: /etc/bourse-exchange
            - name: BOURSE_MANAGEMENT_TOKEN
              valueFrom:
                secretKeyRef:
                  name: bourse-management
                  key: token
                  optional: true
          ports:
            - name: cluster
              containerPort: 5701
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
              cpu: 500m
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
            - name: exchange-secrets
              mountPath: /etc/bourse-exchange
              readOnly: true
            - name: analysis
              mountPath: /data
            - name: cluster
              mountPath: /etc/bourse
              readOnly: true
            - name: memory
              mountPath: /dev/shm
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
        - name: cluster
          configMap:
            name: bourse-cluster
        # Buffers of Aeron.
        - name: memory
          emptyDir:
            medium: Memory
            sizeLimit: 256Mi
        - name: temporary
          emptyDir:
            sizeLimit: 256Mi
  # The analysis continues from these files after all pods have stopped.
  volumeClaimTemplates:
    - metadata:
        name: analysis
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 5Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bourse-data
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: data
