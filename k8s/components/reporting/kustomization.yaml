# Adds reports to a running exchange. They need PostgreSQL: the secret bourse-database-reporting has its address.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - reporting.yaml
  - network.yaml
configMapGenerator:
  - name: bourse-settings
    behavior: merge
    literals:
      - BOURSE_WEB_REPORTING=http://bourse-reporting
patches:
  - path: ingress.yaml
    target:
      kind: Ingress
      name: bourse
