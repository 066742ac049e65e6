# Adds market data and the history to a running exchange (StatefulSet and headless Service bourse-exchange). They get the
# public key and the ended sessions from the gateway.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - marketdata.yaml
  - ../../base/history
  - network.yaml
configMapGenerator:
  - name: bourse-settings
    behavior: merge
    literals:
      - BOURSE_WEB_MARKETDATA=http://bourse-marketdata
      - BOURSE_WEB_HISTORY=http://bourse-history
patches:
  - path: ingress.yaml
    target:
      kind: Ingress
      name: bourse
  - path: recording.yaml
    target:
      kind: StatefulSet
      name: bourse-history
