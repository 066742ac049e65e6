# Holds the states of the instruments. It is a StatefulSet: see docs/internals/decisions/0008-kubernetes-workloads.md.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-state
  labels:
    app.kubernetes.io/component: state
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
      app.kubernetes.io/component: state
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse
        app.kubernetes.io/component: state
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
              app.kubernetes.io/component: state
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
              app.kubernetes.io/component: state
      containers:
        - name: state
          image: bourse:0.4.0
          args: [start, state]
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
                  key: state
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
            - name: analysis
              mountPath: /data
            - name: cluster
              mountPath: /etc/bourse
              readOnly: true
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: cluster
          configMap:
            name: bourse-cluster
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
  name: bourse-state
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: state
