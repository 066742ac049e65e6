# Runs Python engines. They are not sandboxed, so Redis's default user can then run code in the classification pods.
# For packages such as NumPy, replace the image "python" in your overlay with your own. It must be based on glibc.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: classification.yaml
