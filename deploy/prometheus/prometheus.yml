# Scrapes DBFS metrics. Each target is the `metrics` address in the configuration file of a process.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - dbfs.rules.yml

scrape_configs:
  - job_name: dbfs
    static_configs:
      - targets:
          - a:9400   # supernode
          - b:9400
          - c:9400
          - a:9401   # a-disk1
          - b:9401
          - c:9401
          - d:9402   # a mount
    # With TLS, run `dbfs join` on the Prometheus host with a client token, and give the directory to the Prometheus user.
    # scheme: https
    # tls_config:
    #   cert_file: /etc/dbfs/security/client/identity.crt
    #   key_file: /etc/dbfs/security/client/identity.key
    #   # DBFS certificates identify the process, not its address.
    #   insecure_skip_verify: true
