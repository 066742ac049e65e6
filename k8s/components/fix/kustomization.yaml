# Adds FIX and binary order entry. The secret bourse-fix, of the type kubernetes.io/tls, has its certificate.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - fix.yaml
  - network.yaml
configMapGenerator:
  # Fails the build of an overlay without the exchange.
  - name: bourse-trading
    behavior: merge
