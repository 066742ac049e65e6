# One address for the web UI and the API, which web forwards to admin and history. See "Ingress" in ../README.md.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: bourse
  # Without WebSockets, all requests of a SockJS session must reach the same pod. Controllers bypass the Service's
  # sessionAffinity, so they need a cookie. These annotations are for ingress-nginx, and web.yaml has Traefik's.
  annotations:
    nginx.ingress.kubernetes.io/affinity: cookie
    nginx.ingress.kubernetes.io/affinity-mode: persistent
    nginx.ingress.kubernetes.io/session-cookie-name: bourse-pod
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
