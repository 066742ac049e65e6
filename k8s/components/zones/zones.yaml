# Allows Hazelcast to read the zone of a node, so that each copy is in another zone.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: bourse-zones
rules:
  - apiGroups: [""]
    resources: ["nodes"]
    verbs: ["get"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: bourse-zones
subjects:
  - kind: ServiceAccount
    name: bourse
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: bourse-zones
