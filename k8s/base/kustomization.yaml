# The signal service. Exchange overlays build on ../exchange instead.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - access.yaml
  - cluster.yaml
  - data.yaml
  - state.yaml
  - classification.yaml
  - web.yaml
  - history
  - admin.yaml
  - ingress.yaml
  - network.yaml
  - monitoring.yaml
  - alerts.yaml
# A change gives the ConfigMap a new name and so restarts the pods.
configMapGenerator:
  - name: bourse-cluster
    files:
      - cluster.xml
  - name: bourse-settings
    envs:
      - settings.env
labels:
  - pairs:
      app.kubernetes.io/part-of: bourse
    includeTemplates: true
