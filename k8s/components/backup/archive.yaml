apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-exchange
spec:
  template:
    spec:
      containers:
        - name: exchange
          env:
            - name: BOURSE_EXCHANGE_ARCHIVE
              value: /archive/journal
          volumeMounts:
            - name: archive
              mountPath: /archive
      volumes:
        - name: archive
          persistentVolumeClaim:
            claimName: bourse-archive
