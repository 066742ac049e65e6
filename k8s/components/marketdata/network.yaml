# Market data is public.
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
