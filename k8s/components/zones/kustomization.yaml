# Makes each pod's zone its failure domain. Without this component, the failure domain is the pod's node.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - zones.yaml
