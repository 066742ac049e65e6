# Your host name. kustomization.yaml copies it to the TLS section and to http.allowed-hosts.
- op: add
  path: /spec/rules/0/host
  value: signals.example.org
- op: add
  path: /spec/tls
  value: [{hosts: [copied], secretName: bourse-tls}]
# For vendors outside the cluster. The Ingress controller's namespace needs the label bourse-vendors=allowed.
- op: add
  path: /spec/rules/0/http/paths/-
  value:
    path: /v1/ticks
    pathType: Prefix
    backend:
      service:
        name: bourse-vendors
        port:
          name: vendor-http
