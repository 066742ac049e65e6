# One Redis. While it is away, the pods keep the configuration that they have.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-redis
  labels:
    app.kubernetes.io/component: redis
spec:
  serviceName: bourse-redis
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-servers
      app.kubernetes.io/component: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse-servers
        app.kubernetes.io/component: redis
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        # Keeps files private when the volume is mounted again.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      containers:
        - name: redis
          image: redis:8
          command: [sh, /etc/bourse-servers/redis.sh]
          ports:
            - name: redis
              containerPort: 6379
          readinessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 2
          resources:
            requests:
              cpu: 250m
              memory: 512Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: files
              mountPath: /etc/bourse-servers
              readOnly: true
            - name: passwords
              mountPath: /etc/bourse-passwords
              readOnly: true
            - name: data
              mountPath: /data
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: files
          configMap:
            name: bourse-servers
        - name: passwords
          secret:
            secretName: bourse-redis-server
            defaultMode: 0440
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
  name: bourse-redis
spec:
  selector:
    app.kubernetes.io/name: bourse-servers
    app.kubernetes.io/component: redis
  ports:
    - name: redis
      port: 6379
      targetPort: redis
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-redis-server
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: redis
  policyTypes: ["Ingress"]
  ingress:
    # The other pods' own policies say which of them may call.
    - from:
        - podSelector: {}
      ports:
        - protocol: TCP
          port: redis
