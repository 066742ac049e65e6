# Serves the page and the API. It is a Deployment with autoscaling: see docs/internals/decisions/0008-kubernetes-workloads.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bourse-web
  labels:
    app.kubernetes.io/component: web
spec:
  # The HorizontalPodAutoscaler below sets the number of replicas.
  minReadySeconds: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: web
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse
        app.kubernetes.io/component: web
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
              app.kubernetes.io/component: web
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
              app.kubernetes.io/component: web
      containers:
        - name: web
          image: bourse:0.4.0
          args: [start, web]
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
            # This pod has no volume. Without Redis, a new pod takes the configuration from the cluster.
            - name: BOURSE_REDIS_COPY
              value: /tmp/configuration.json
            # For the copy of chat and news.
            - name: BOURSE_WEB_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: bourse-database-web
                  key: url
            # Pods join as lite members without data of the cluster, so they can start and stop at any time.
            - name: HZ_LITEMEMBER_ENABLED
              value: "true"
            - name: BOURSE_WEB_HOST
              value: 0.0.0.0
            - name: BOURSE_WEB_PORT
              value: "8080"
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # Adds the DNS names of the Service.
            - name: BOURSE_HTTP_ALLOWED_HOSTS
              value: $(BOURSE_HTTP_ALLOWED_HOSTS),bourse-web,bourse-web.$(NAMESPACE),bourse-web.$(NAMESPACE).svc,bourse-web.$(NAMESPACE).svc.cluster.local
          ports:
            - name: cluster
              containerPort: 5701
            - name: management
              containerPort: 9080
            - name: http
              containerPort: 8080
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
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-web
  labels:
    app.kubernetes.io/component: web
  annotations:
    traefik.ingress.kubernetes.io/service.sticky.cookie: "true"
    traefik.ingress.kubernetes.io/service.sticky.cookie.name: bourse-pod
    traefik.ingress.kubernetes.io/service.sticky.cookie.httponly: "true"
spec:
  selector:
    app.kubernetes.io/name: bourse
    app.kubernetes.io/component: web
  # If SockJS works without WebSockets, all requests of a session must reach the same pod.
  sessionAffinity: ClientIP
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: bourse-web
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: bourse-web
  minReplicas: 1
  maxReplicas: 2
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 60
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
    scaleDown:
      # If a pod stops, its browsers must reconnect, so the number of pods decreases slowly.
      stabilizationWindowSeconds: 300
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: bourse-web
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: web
