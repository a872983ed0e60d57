spring:
  main.banner-mode: "off"
  application:
    name: pricing # the others call it http://pricing/...

gossip:
  cluster-name: quickstart
  # Whom to ask for the cluster at start. Two or three members that are usually up will do; they
  # need not be the same everywhere, and whoever else is there becomes known by itself.
  seeds:
    - 127.0.0.1:7946 # shop
    - 127.0.0.1:7947 # inventory-1
  bind:
    host: 127.0.0.1 # this machine only; leave it out on a real network
  dashboard:
    enabled: true # /actuator/gossipdashboard

server:
  address: 127.0.0.1

management:
  endpoints.web.exposure.include: health, gossip, gossipevents, gossiptraffic, metrics
  endpoint.health.show-details: always

logging:
  level:
    root: warn
    io.gossip: info
    io.gossip.spring.lifecycle.MembershipLog: off # what it says, MemberLog says here
  pattern.console: "%d{HH:mm:ss.SSS} %-5p %m%n"
