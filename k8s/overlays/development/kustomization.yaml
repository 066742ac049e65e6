# One pod of each group, little memory, and any host name.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: bourse-development
resources:
  - ../../exchange
configMapGenerator:
  - name: bourse-settings
    behavior: merge
    literals:
      # Play money, so operators need no second factor.
      - BOURSE_MARKET_SIMULATED=true
      # Usually there are no traders in development.
      - BOURSE_DATA_FEED=generator
      - BOURSE_LOG_LEVEL=debug
      - BOURSE_LOG_FORMAT=text
      - BOURSE_HTTP_ALLOWED_HOSTS=*
      # Operators can kill processes from the console.
      - BOURSE_NODE_KILLABLE=true
  - name: bourse-trading
    behavior: merge
    literals:
      - BOURSE_MARKET_SIMULATED=true
      - BOURSE_HTTP_ALLOWED_HOSTS=*
      - BOURSE_NODE_KILLABLE=true
patches:
  - target:
      kind: StatefulSet
    patch: |-
      - op: replace
        path: /spec/template/spec/containers/0/resources/requests/cpu
        value: 100m
