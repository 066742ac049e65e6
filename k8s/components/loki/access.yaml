apiVersion: v1
kind: ServiceAccount
metadata:
  name: bourse-logs
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: bourse-logs
rules:
  - apiGroups: [""]
    resources: ["pods", "pods/log"]
    verbs: ["get", "list", "watch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: bourse-logs
subjects:
  - kind: ServiceAccount
    name: bourse-logs
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: bourse-logs
---
# Loki has no login, so only a Grafana in the namespace "monitoring" and 'kubectl port-forward' reach it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-logs
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: logs
  policyTypes: ["Ingress", "Egress"]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - protocol: TCP
          port: loki
  # The API server. Its address differs between clusters, so only its ports are set.
  egress:
    - ports:
        - protocol: TCP
          port: 443
        - protocol: TCP
          port: 6443
