spring:
  main:
    banner-mode: "off"
    web-application-type: none
  application:
    name: reader
  http.clients:
    connect-timeout: 1s
    read-timeout: 2s
  cloud.loadbalancer.retry.enabled: false # each failed call counts

logging:
  level.root: error
  pattern.console: "%d{HH:mm:ss.SSS} %-5p %m%n"
