spring:
  main.banner-mode: "off"
  application:
    name: shop # the others call it http://shop/...
  http.clients: # a caller that waits for ever is out of service, too
    connect-timeout: 1s
    read-timeout: 2s
  cloud.loadbalancer.eager-load.clients: inventory, pricing # named where it is built ahead of time

gossip:
  cluster-name: quickstart
  # Whom to ask for the cluster at start. Two or three members that are usually up will do; they
  # need not be the same everywhere, and whoever else is there becomes known by itself.
  seeds:
    - 127.0.0.1:7947 # inventory-1
    - 127.0.0.1:7949 # pricing
  bind:
    host: 127.0.0.1 # this machine only; leave it out on a real network
  dashboard:
    enabled: true # /actuator/gossipdashboard
  loadbalancer:
    strategy: least-busy
    load-number: load # counts for an inventory that the shop has not called lately
  settings.keys: feature.*, shop.* # nothing else can be set from outside
  settings.file: none # settings end with the shop; a path would keep them

feature.free-shipping: false # until a setting says otherwise

server:
  address: 127.0.0.1

management:
  endpoints.web.exposure.include: health, gossip, gossipevents, gossipnumbers, gossipsettings, gossiptraffic, metrics
  endpoint.gossipsettings: # on a real network, protect it with Spring Security
    access: unrestricted
  endpoint.gossiptraffic.access: unrestricted # likewise
  endpoint.health.show-details: always

logging:
  level:
    root: warn
    io.gossip: info
    io.gossip.spring.lifecycle.MembershipLog: off # what it says, MemberLog says here
  pattern.console: "%d{HH:mm:ss.SSS} %-5p %m%n"
