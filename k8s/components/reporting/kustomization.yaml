# Adds reports to a running exchange. They need PostgreSQL: the secret bourse-database-reporting has its address.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - reporting.yaml
  - network.yaml
configMapGenerator:
  # Fails the build of an overlay without the exchange.
  - name: bourse-trading
    behavior: merge
  - name: bourse-settings
    behavior: merge
    literals:
      - BOURSE_WEB_REPORTING=http://bourse-reporting
patches:
  - path: ingress.yaml
    target:
      kind: Ingress
      name: bourse
