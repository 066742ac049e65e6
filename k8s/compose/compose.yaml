# Bourse on one machine, with its servers and its dashboards. docs/operate/install.md shows how to write the passwords
# to the file .env and start it. Ports are open on loopback only, because the page has no TLS here.
name: bourse

services:
  bourse:
    image: bourse:0.4.0
    # It comes from 'docker load'. An image of this name in a registry would be a stranger's.
    pull_policy: never
    command: [run]
    environment:
      BOURSE_GATEWAY_DATABASE_URL: postgresql://bourse_gateway:${GATEWAY_PASSWORD:?write it to .env}@postgres:5432/bourse
      BOURSE_REPORTING_DATABASE_URL: postgresql://bourse_reporting:${REPORTING_PASSWORD:?write it to .env}@postgres:5432/bourse
      BOURSE_WEB_DATABASE_URL: postgresql://bourse_web:${WEB_PASSWORD:?write it to .env}@postgres:5432/bourse
      BOURSE_REDIS_URL: redis://:${REDIS_PASSWORD:?write it to .env}@redis:6379
      BOURSE_GATEWAY_OPERATOR_PASSWORD: ${OPERATOR_PASSWORD:?write it to .env}
      BOURSE_WEB_HOST: 0.0.0.0
      BOURSE_MANAGEMENT_HOST: 0.0.0.0
      BOURSE_MANAGEMENT_PORT: "9080"
      # The name by which Prometheus calls.
      BOURSE_HTTP_ALLOWED_HOSTS: bourse
      BOURSE_HEAP: 1g
    ports:
      - 127.0.0.1:8080:8080
    volumes:
      - bourse:/data
    read_only: true
    # DuckDB and ONNX unpack their libraries here.
    tmpfs:
      - /tmp:exec,mode=1777
    # The buffers between the exchange and its clients.
    shm_size: 512m
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    healthcheck:
      test: [CMD, /bin/busybox, wget, -q, -O, /dev/null, "http://127.0.0.1:9080/health/ready"]
      interval: 5s
      start_period: 2m
    depends_on:
      postgres: {condition: service_healthy}
      redis: {condition: service_started}
    stop_grace_period: 1m
    restart: unless-stopped

  postgres:
    image: postgres:18
    environment:
      POSTGRES_USER: bourse
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?write it to .env}
    # The image runs these scripts in the order of their names when it creates the database.
    configs:
      - {source: passwords, target: /docker-entrypoint-initdb.d/2-passwords.sql}
    volumes:
      - ../servers/roles.sql:/docker-entrypoint-initdb.d/1-roles.sql:ro
      - postgres:/var/lib/postgresql
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=bourse]
      interval: 2s
      start_period: 1m
    restart: unless-stopped

  redis:
    image: redis:8
    # In a file, because all users of the machine can see a command line.
    command: [redis-server, /etc/redis.conf]
    configs:
      - {source: redis, target: /etc/redis.conf}
    volumes:
      - redis:/data
    restart: unless-stopped

  prometheus:
    image: prom/prometheus:v3.5.0
    configs:
      - {source: prometheus, target: /etc/prometheus/prometheus.yml}
    volumes:
      - prometheus:/prometheus
    restart: unless-stopped

  grafana:
    image: grafana/grafana:12.1.0
    environment:
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?write it to .env}
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    ports:
      - 127.0.0.1:3000:3000
    configs:
      - {source: grafana-source, target: /etc/grafana/provisioning/datasources/bourse.yaml}
      - {source: grafana-dashboards, target: /etc/grafana/provisioning/dashboards/bourse.yaml}
    volumes:
      - grafana:/var/lib/grafana
      - ../monitoring:/etc/bourse-dashboards/signals:ro
      - ../components/exchange/dashboard:/etc/bourse-dashboards/exchange:ro
    restart: unless-stopped

configs:
  passwords:
    content: |
      ALTER ROLE bourse_gateway PASSWORD '${GATEWAY_PASSWORD:?write it to .env}';
      ALTER ROLE bourse_reporting PASSWORD '${REPORTING_PASSWORD:?write it to .env}';
      ALTER ROLE bourse_web PASSWORD '${WEB_PASSWORD:?write it to .env}';
  redis:
    # One process has all groups, so it has one user, who cannot administer the server.
    content: |
      user default on >${REDIS_PASSWORD:?write it to .env} ~* &* +@all -@admin
      appendonly yes
      appendfsync always
  prometheus:
    content: |
      scrape_configs:
        - job_name: bourse
          scrape_interval: 10s
          static_configs:
            # The dashboards select by these labels, which Kubernetes would add.
            - targets: ["bourse:9080"]
              labels: {namespace: compose, pod: bourse}
  grafana-source:
    content: |
      apiVersion: 1
      datasources:
        - {name: Prometheus, type: prometheus, access: proxy, url: "http://prometheus:9090", isDefault: true}
  grafana-dashboards:
    content: |
      apiVersion: 1
      providers:
        - {name: Bourse, type: file, options: {path: /etc/bourse-dashboards}}

volumes:
  bourse:
  postgres:
  redis:
  prometheus:
  grafana:
