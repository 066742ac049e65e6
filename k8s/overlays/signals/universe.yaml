apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-data
spec:
  template:
    spec:
      containers:
        - name: data
          env:
            - name: BOURSE_DATA_UNIVERSE
              value: /etc/bourse-universe/universe.csv
          volumeMounts:
            - name: universe
              mountPath: /etc/bourse-universe
              readOnly: true
      volumes:
        - name: universe
          configMap:
            name: bourse-universe
