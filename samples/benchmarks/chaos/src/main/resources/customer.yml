spring:
  main:
    banner-mode: "off"
    web-application-type: none
  application:
    name: customer
  http.clients:
    connect-timeout: 1s
    read-timeout: 2s
  cloud.loadbalancer.retry.enabled: false # see --retry

gossip:
  cluster-name: chaos

logging:
  level:
    root: warn
  pattern.console: "%d{HH:mm:ss.SSS} %-5p %m%n"
