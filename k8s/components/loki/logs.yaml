# Alloy reads the logs of all pods of this namespace from the API of Kubernetes, and Loki stores them.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-logs
  labels:
    app.kubernetes.io/component: logs
spec:
  serviceName: bourse-logs
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: bourse-servers
      app.kubernetes.io/component: logs
  template:
    metadata:
      labels:
        app.kubernetes.io/name: bourse-servers
        app.kubernetes.io/component: logs
    spec:
      serviceAccountName: bourse-logs
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Keeps files private when the volume is mounted again.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      containers:
        - name: loki
          image: grafana/loki:3.5.8
          args: [-config.file=/etc/bourse-logs/loki.yaml]
          ports:
            - name: loki
              containerPort: 3100
          readinessProbe:
            httpGet:
              path: /ready
              port: loki
          resources:
            requests:
              cpu: 100m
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
              mountPath: /etc/bourse-logs
              readOnly: true
            - name: data
              mountPath: /data
            - name: temporary
              mountPath: /tmp
        - name: alloy
          image: grafana/alloy:v1.11.3
          args: [run, --disable-reporting, --storage.path=/data/alloy, /etc/bourse-logs/collect.alloy]
          resources:
            requests:
              cpu: 100m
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
              mountPath: /etc/bourse-logs
              readOnly: true
            - name: data
              mountPath: /data
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: files
          configMap:
            name: bourse-logs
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
            storage: 20Gi
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-logs
spec:
  selector:
    app.kubernetes.io/name: bourse-servers
    app.kubernetes.io/component: logs
  ports:
    - name: loki
      port: 3100
      targetPort: loki
