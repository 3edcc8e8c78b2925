# Scrape each process directly, because raftviz rejects proxied requests for /metrics.
scrape_configs:
  - job_name: raftviz
    scrape_interval: 15s
    static_configs:
      - targets: ["10.57.0.11:5000", "10.57.0.12:5000"]
