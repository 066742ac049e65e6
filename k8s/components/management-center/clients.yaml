# Management Center connects to any member through this Service, and then to each member directly.
apiVersion: v1
kind: Service
metadata:
  name: bourse-cluster-clients
spec:
  selector:
    app.kubernetes.io/name: bourse
  ports:
    - name: cluster-client
      port: 5801
      targetPort: cluster-client
---
# Every pod in the namespace "management-center" gets full access, so run nothing else there.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: bourse-management-center
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: bourse
  policyTypes: ["Ingress"]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: management-center
      ports:
        - protocol: TCP
          port: cluster-client
