# Survives the loss of any one of three zones. Each zone has one pod of data, state, classification and the exchange, so
# two zones are a majority. All cluster data has a backup in another zone.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: bourse-production
resources:
  - ../../exchange
components:
  - ../../components/marketdata
  - ../../components/reporting
  - ../../components/fix
  - ../../components/backup
  - ../../components/zones
  - ../../components/spread
  - ../../components/market
replicas:
  - name: bourse-data
    count: 3
  - name: bourse-state
    count: 3
  - name: bourse-classification
    count: 3
# Set the tag that was tested in staging. If the image is in your own registry, add newName.
images:
  - name: bourse
    newTag: 0.4.0
configMapGenerator:
  - name: bourse-settings
    behavior: merge
    literals:
      # Number of members with data: see docs/operate/operations.md, network partitions.
      - BOURSE_CLUSTER_SIZE=9
      - BOURSE_CLUSTER_MINIMUM=5
      - BOURSE_LOG_FOLDERS=9
patches:
  - path: web-pods.yaml
  - path: sizing.yaml
