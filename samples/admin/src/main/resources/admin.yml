spring:
  main.banner-mode: "off"
  application:
    name: admin
  boot.admin.ui.title: Gossip
  thymeleaf.check-template-location: false # the pages come with Spring Boot Admin

gossip:
  cluster-name: quickstart
  seeds:
    - 127.0.0.1:7946 # shop
    - 127.0.0.1:7947 # inventory-1
    - 127.0.0.1:7949 # pricing
  bind:
    host: 127.0.0.1 # this machine only; leave it out on a real network
    port: 7950

server:
  address: 127.0.0.1
  port: 8079

management:
  endpoints.web.exposure.include: health, gossip, metrics
  endpoint.health.show-details: always

logging:
  level:
    root: warn
    io.gossip: info
  pattern.console: "%d{HH:mm:ss.SSS} %-5p %m%n"
