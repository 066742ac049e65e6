# Denies all traffic of the pods in this namespace, except what the policies below allow.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-nothing
spec:
  podSelector: {}
  policyTypes: ["Ingress", "Egress"]
---
# Members connect to each other: Hazelcast uses port 5701, and the event bus uses any free port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-members
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
  policyTypes: ["Ingress", "Egress"]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
      ports:
        - protocol: TCP
          port: 5701
        - protocol: TCP
          port: 32768
          endPort: 60999
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: bourse
      ports:
        - protocol: TCP
          port: 5701
        - protocol: TCP
          port: 32768
          endPort: 60999
---
# DNS, and the API server for the list of members. The address of the API server differs between clusters, so only its
# ports are set. Port 443 also serves the webhooks of alerts, which admin itself keeps out of private networks.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-discovery
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
  policyTypes: ["Egress"]
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - ports:
        - protocol: TCP
          port: 443
        - protocol: TCP
          port: 6443
---
# Redis and its Sentinels, with the configuration of all pods. Their addresses differ between clusters, so only their
# ports are set.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-redis
spec:
  podSelector: {}
  policyTypes: ["Egress"]
  egress:
    - ports:
        - protocol: TCP
          port: 6379
        - protocol: TCP
          port: 26379
---
# Allows Prometheus in the namespace "monitoring" to read the management port. Probes of the kubelet need no rule.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-metrics
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
  policyTypes: ["Ingress"]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - protocol: TCP
          port: management
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-web
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: web
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - protocol: TCP
          port: http
---
# Calls that web forwards to other groups.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-api
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: web
  policyTypes: ["Egress"]
  egress:
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values: ["admin", "gateway", "marketdata", "history", "reporting"]
      ports:
        - protocol: TCP
          port: http
---
# PostgreSQL. Its address differs between clusters, so only its port is set.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-database
spec:
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: ["admin", "gateway", "web"]
  policyTypes: ["Egress"]
  egress:
    - ports:
        - protocol: TCP
          port: 5432
