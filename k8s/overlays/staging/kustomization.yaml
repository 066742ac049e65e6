# The same as production, but smaller. Production uses the images that were tested here.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: bourse-staging
resources:
  - ../../exchange
components:
  - ../../components/marketdata
  - ../../components/reporting
  - ../../components/fix
  - ../../components/backup
  - ../../components/zones
  - ../../components/market
replicas:
  - name: bourse-data
    count: 2
  - name: bourse-state
    count: 2
  - name: bourse-classification
    count: 2
configMapGenerator:
  - name: bourse-settings
    behavior: merge
    literals:
      # Number of members with data: see docs/operate/operations.md, network partitions.
      - BOURSE_CLUSTER_SIZE=6
      - BOURSE_CLUSTER_MINIMUM=3
      - BOURSE_LOG_FOLDERS=6
patches:
  - path: two-web-pods.yaml
  # A ClusterRoleBinding has no namespace, so this one must not replace production's.
  - target:
      kind: ClusterRoleBinding
      name: bourse-zones
    patch: |-
      - op: replace
        path: /metadata/name
        value: bourse-staging-zones
