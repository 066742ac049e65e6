# Shared by the nodes of the exchange and the gateway. They do not use the API of Kubernetes.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: bourse-trading
automountServiceAccountToken: false
---
# The nodes connect to each other and to their clients. Each node has ten UDP ports for commands, log and archive.
# Answers and outputs go to any free port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-exchange
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: exchange
  policyTypes: ["Ingress", "Egress"]
  ingress:
    - from: &members
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/component
                operator: In
                values: ["exchange", "gateway", "fix", "marketdata", "history", "reporting", "data"]
      ports: &ports
        - protocol: UDP
          port: 9700
          endPort: 9729
        - protocol: UDP
          port: 32768
          endPort: 60999
    # A node fetches what it lacks from the others.
    - from: &nodes
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: exchange
      ports: &repair
        - protocol: TCP
          port: 9706
          endPort: 9726
  egress:
    - to: *members
      ports: *ports
    - to: *nodes
      ports: *repair
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-exchange-clients
spec:
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: ["gateway", "fix", "marketdata", "history", "reporting", "data"]
  policyTypes: ["Ingress", "Egress"]
  ingress:
    - from: &exchange
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: exchange
      ports:
        - protocol: UDP
          port: 32768
          endPort: 60999
  egress:
    - to: *exchange
      ports:
        - protocol: UDP
          port: 9700
          endPort: 9729
        - protocol: UDP
          port: 32768
          endPort: 60999
---
# DNS, for the names of the nodes.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-trading-names
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-trading-metrics
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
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
  name: bourse-gateway
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: gateway
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - protocol: TCP
          port: http
    # The binary port has no TLS here, so only the namespaces of members reach it.
    - from:
        - namespaceSelector:
            matchLabels:
              bourse-members: allowed
      ports:
        - protocol: TCP
          port: binary
---
apiVersion: v1
kind: Service
metadata:
  name: bourse-trading-management
  labels:
    app.kubernetes.io/name: bourse
    app.kubernetes.io/component: management
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: bourse-trading
  ports:
    - name: management
      port: 9080
      targetPort: management
---
# The gateway reads the books of other venues from web, and has its alerts checked there.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-routing
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: gateway
  policyTypes: ["Egress"]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: web
      ports:
        - protocol: TCP
          port: http
