# Collects the logs of all pods, and keeps them for two weeks. They outlive the pods, and one query searches them all.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - access.yaml
  - logs.yaml
configMapGenerator:
  - name: bourse-logs
    files:
      - collect.alloy
      - loki.yaml
