# A separate directory, because an exchange gets its history from components/marketdata.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - history.yaml
