# The public market data of the exchange. Two equal pods read the outputs of the exchange independently. Each has a
# volume for snapshots, which cannot be restored after the nodes have deleted old outputs.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-marketdata
  labels:
    app.kubernetes.io/component: marketdata
spec:
  serviceName: bourse-marketdata
  replicas: 2
  # The pods are independent, so both can start at once.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: marketdata
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse
        app.kubernetes.io/component: marketdata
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
              app.kubernetes.io/component: marketdata
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
              app.kubernetes.io/component: marketdata
      containers:
        - name: marketdata
          image: bourse:0.4.0
          args: [start, marketdata]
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
            # Pods join as lite members without data of the cluster, so they can start and stop at any time.
            - name: HZ_LITEMEMBER_ENABLED
              value: "true"
            # Address to which the nodes send outputs.
            - name: BOURSE_EXCHANGE_CLIENT_HOST
              value: $(POD_IP)
            - name: BOURSE_EXCHANGE_SECRETS
              value: /etc/bourse-exchange
            - name: BOURSE_MARKETDATA_HOST
              value: 0.0.0.0
            - name: BOURSE_MARKETDATA_PORT
              value: "8091"
            - name: BOURSE_MARKETDATA_FOLDER
              value: /data/marketdata
            # The gateway gives its public key and the ended sessions. To trust one key only, set
            # BOURSE_SESSIONS_GATEWAY_KEY.
            - name: BOURSE_SESSIONS_GATEWAY
              value: http://bourse-gateway
            # Networks of pods usually have no multicast.
            - name: BOURSE_MARKETDATA_MULTICAST
              value: "false"
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # Adds the DNS names of the Service.
            - name: BOURSE_HTTP_ALLOWED_HOSTS
              value: $(BOURSE_HTTP_ALLOWED_HOSTS),bourse-marketdata,bourse-marketdata.$(NAMESPACE),bourse-marketdata.$(NAMESPACE).svc,bourse-marketdata.$(NAMESPACE).svc.cluster.local
          ports:
            - name: cluster
              containerPort: 5701
            - name: management
              containerPort: 9080
            - name: http
              containerPort: 8091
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
            - name: cluster
              mountPath: /etc/bourse
              readOnly: true
            - name: memory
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
            sizeLimit: 2Gi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 5Gi
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-marketdata
  labels:
    app.kubernetes.io/component: marketdata
spec:
  selector:
    app.kubernetes.io/name: bourse
    app.kubernetes.io/component: marketdata
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bourse-marketdata
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: marketdata
