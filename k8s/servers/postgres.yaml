# One PostgreSQL. While it is away, trading goes on, but nobody signs in, and reports wait.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-postgres
  labels:
    app.kubernetes.io/component: postgres
spec:
  serviceName: bourse-postgres
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-servers
      app.kubernetes.io/component: postgres
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse-servers
        app.kubernetes.io/component: postgres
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
        - name: postgres
          image: postgres:18
          command: [sh, /etc/bourse-servers/postgres.sh]
          ports:
            - name: postgres
              containerPort: 5432
          readinessProbe:
            exec:
              command: [pg_isready, --host=127.0.0.1, --username=bourse]
            periodSeconds: 2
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
            secretName: bourse-postgres-server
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
            storage: 50Gi
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-postgres
spec:
  selector:
    app.kubernetes.io/name: bourse-servers
    app.kubernetes.io/component: postgres
  ports:
    - name: postgres
      port: 5432
      targetPort: postgres
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-postgres-server
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: postgres
  policyTypes: ["Ingress"]
  ingress:
    # The other pods' own policies say which of them may call.
    - from:
        - podSelector: {}
      ports:
        - protocol: TCP
          port: postgres
