# All pods and clients can reach them. Market data is public. The history needs the token of a user.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-marketdata
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: marketdata
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - protocol: TCP
          port: http
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-history
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
      app.kubernetes.io/component: history
  policyTypes: ["Ingress"]
  ingress:
    - ports:
        - protocol: TCP
          port: http
---
# Both ask the gateway for the ended sessions each second.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-sessions
spec:
  podSelector:
    matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values: ["marketdata", "history"]
  policyTypes: ["Egress"]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: gateway
      ports:
        - protocol: TCP
          port: http
