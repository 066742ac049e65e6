# The nodes archive their journal, and a job backs up all stores. Needs the components marketdata, reporting and fix.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - volumes.yaml
  - backup.yaml
patches:
  - path: archive.yaml
