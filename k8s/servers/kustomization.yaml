# Adds one PostgreSQL and one Redis, with a login for each group. secrets.sh makes their passwords.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - postgres.yaml
  - redis.yaml
configMapGenerator:
  - name: bourse-servers
    files:
      - postgres.sh
      - redis.sh
      - roles.sql
      - users.conf
