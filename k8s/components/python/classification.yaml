# Bourse's image has no Python, so the pod copies Bourse and its Java runtime into a Python container.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-classification
spec:
  template:
    spec:
      initContainers:
        - name: copy
          image: bourse:0.4.0
          imagePullPolicy: IfNotPresent
          command: [/bin/busybox, cp, -R, /opt/bourse, /opt/java, /program]
          resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 512Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: program, mountPath: /program}
      containers:
        - name: classification
          image: python:3.13-slim
          command: [/program/bourse/bin/bourse]
          env:
            - {name: BOURSE_CLASSIFICATION_PYTHON_ENGINES, value: "true"}
            - {name: JAVA_HOME, value: /program/java}
            - {name: LANG, value: C.UTF-8}
            # Leaves memory for the Python processes.
            - {name: BOURSE_HEAP, value: 50%}
          volumeMounts:
            - {name: program, mountPath: /program, readOnly: true}
      volumes:
        - {name: program, emptyDir: {sizeLimit: 1Gi}}
