- op: add
  path: /spec/rules/0/http/paths/-
  value:
    path: /v1/marketdata
    pathType: Prefix
    backend:
      service:
        name: bourse-marketdata
        port:
          name: http
- op: add
  path: /spec/rules/0/http/paths/-
  value:
    path: /v1/history
    pathType: Prefix
    backend:
      service:
        name: bourse-history
        port:
          name: http
