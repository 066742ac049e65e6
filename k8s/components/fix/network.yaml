# Clients need TLS and an API key. The address of PostgreSQL differs between clusters, so only its port is set.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-fix
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse-trading
      app.kubernetes.io/component: fix
  policyTypes: ["Ingress", "Egress"]
  ingress:
    - ports:
        - protocol: TCP
          port: fix
        - protocol: TCP
          port: binary
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: gateway
      ports:
        - protocol: TCP
          port: http
    - ports:
        - protocol: TCP
          port: 5432
