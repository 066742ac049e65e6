# A private signal service that survives the loss of any one of three zones. Set your host name in ingress.yaml and your
# instruments in universe.csv. See docs/operate/signal-service.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: bourse-signals
resources:
  - ../../base
  - backup.yaml
components:
  - ../../components/feeds
  - ../../components/zones
  - ../../components/spread
replicas:
  - {name: bourse-data, count: 3}
  - {name: bourse-state, count: 3}
  - {name: bourse-classification, count: 3}
  - {name: bourse-admin, count: 2}
# If the image is in your own registry, add newName.
images:
  - name: bourse
    newTag: 0.4.0
configMapGenerator:
  - name: bourse-settings
    behavior: merge
    literals:
      - BOURSE_TRADING_ENABLED=false
      # Or us-equities, for example: see docs/operate/calendar.md.
      - BOURSE_CALENDAR=continuous
      # Number of members with data: see docs/operate/operations.md, network partitions.
      - BOURSE_CLUSTER_SIZE=9
      - BOURSE_CLUSTER_MINIMUM=5
      - BOURSE_LOG_FOLDERS=9
  - name: bourse-universe
    files:
      - universe.csv
patches:
  - path: universe.yaml
  - path: web-pods.yaml
  - path: ingress.yaml
    target:
      kind: Ingress
      name: bourse
  # A ClusterRoleBinding has no namespace, so this one must not replace an exchange's.
  - target:
      kind: ClusterRoleBinding
      name: bourse-zones
    patch: |-
      - op: replace
        path: /metadata/name
        value: bourse-signals-zones
replacements:
  - source: {kind: Ingress, name: bourse, fieldPath: spec.rules.0.host}
    targets:
      - select: {kind: Ingress, name: bourse}
        fieldPaths: [spec.tls.0.hosts.0]
      - select: {kind: ConfigMap, name: bourse-settings}
        fieldPaths: [data.BOURSE_HTTP_ALLOWED_HOSTS]
