# Orders bypass web, so that trading does not depend on the signal pipeline.
- op: add
  path: /spec/rules/0/http/paths/-
  value:
    path: /v1/analysis
    pathType: Prefix
    backend:
      service:
        name: bourse-web
        port:
          name: http
- op: add
  path: /spec/rules/0/http/paths/-
  value:
    path: /v1/chat
    pathType: Prefix
    backend:
      service:
        name: bourse-web
        port:
          name: http
- op: add
  path: /spec/rules/0/http/paths/-
  value:
    path: /v1
    pathType: Prefix
    backend:
      service:
        name: bourse-gateway
        port:
          name: http
