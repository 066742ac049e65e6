# The sidecar of Grafana loads each ConfigMap with this label.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: bourse-dashboards
    files:
      - analysis.json
generatorOptions:
  disableNameSuffixHash: true
  labels:
    grafana_dashboard: "1"
