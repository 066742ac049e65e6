# Resources for 43,000 orders/s, from "Sizing" in docs/internals/benchmarks.md.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-exchange
spec:
  template:
    spec:
      containers:
        - name: exchange
          # A snapshot needs a core and a second heap for its shadow replica.
          env:
            - name: BOURSE_HEAP
              value: 35%
          resources:
            requests:
              cpu: "3"
              memory: 4Gi
            limits:
              memory: 4Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-fix
spec:
  template:
    spec:
      containers:
        - name: fix
          resources:
            requests:
              cpu: "2"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: bourse-gateway
spec:
  template:
    spec:
      containers:
        - name: gateway
          resources:
            requests:
              cpu: "2"
