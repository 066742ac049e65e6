# One address for the page and the API. Set your host name and certificate here, and the host name in
# BOURSE_HTTP_ALLOWED_HOSTS of settings.env and trading.env. Without an Ingress, web forwards the same paths.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: bourse
spec:
  rules:
    - http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: bourse-web
                port:
                  name: http
          - path: /v1/analysis
            pathType: Prefix
            backend:
              service:
                name: bourse-web
                port:
                  name: http
          - path: /v1/chat
            pathType: Prefix
            backend:
              service:
                name: bourse-web
                port:
                  name: http
          - path: /v1
            pathType: Prefix
            backend:
              service:
                name: bourse-gateway
                port:
                  name: http
