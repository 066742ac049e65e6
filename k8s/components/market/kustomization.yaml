# Gives all pods the market file. A change of the file restarts them, and the first new gateway applies it. Name this
# component last, so that it also reaches the pods of the others.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: bourse-market
    files:
      - market.yaml
  - name: bourse-settings
    behavior: merge
    literals:
      - BOURSE_MARKET=/etc/bourse-market/market.yaml
  - name: bourse-trading
    behavior: merge
    literals:
      - BOURSE_MARKET=/etc/bourse-market/market.yaml
patches:
  - target:
      kind: StatefulSet|Deployment
      name: bourse-(data|state|classification|web|exchange|gateway|fix|marketdata|history|reporting)
    patch: |-
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: {name: market, mountPath: /etc/bourse-market, readOnly: true}
      - op: add
        path: /spec/template/spec/volumes/-
        value: {name: market, configMap: {name: bourse-market}}
  - target:
      kind: CronJob
      name: bourse-backup
    patch: |-
      - op: add
        path: /spec/jobTemplate/spec/template/spec/initContainers/0/volumeMounts/-
        value: {name: market, mountPath: /etc/bourse-market, readOnly: true}
      - op: add
        path: /spec/jobTemplate/spec/template/spec/volumes/-
        value: {name: market, configMap: {name: bourse-market}}
