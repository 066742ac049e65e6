# Turns the signal service into an exchange. Overlays include it through ../../exchange.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - trading.yaml
  - exchange.yaml
  - gateway.yaml
  - alerts.yaml
configMapGenerator:
  - name: bourse-trading
    envs:
      - trading.env
  - name: bourse-settings
    behavior: merge
    literals:
      - BOURSE_TRADING_ENABLED=true
      - BOURSE_WEB_GATEWAY=http://bourse-gateway
      - BOURSE_DATA_FEED=exchange
      - BOURSE_EXCHANGE_MEMBERS=3
      - BOURSE_EXCHANGE_HOSTS=bourse-exchange-0.bourse-exchange,bourse-exchange-1.bourse-exchange,bourse-exchange-2.bourse-exchange
patches:
  - path: data.yaml
    target:
      kind: StatefulSet
      name: bourse-data
  - path: ingress.yaml
    target:
      kind: Ingress
      name: bourse
  # The gateway replaces admin. History is optional for an exchange, and comes with components/marketdata.
  - target:
      name: bourse-(admin|history|sessions)
    patch: |-
      $patch: delete
      apiVersion: v1
      kind: Any
      metadata:
        name: any
  - target:
      kind: ConfigMap
      name: bourse-settings
    patch: |-
      - op: remove
        path: /data/BOURSE_WEB_HISTORY
labels:
  - pairs:
      app.kubernetes.io/part-of: bourse
    includeTemplates: true
