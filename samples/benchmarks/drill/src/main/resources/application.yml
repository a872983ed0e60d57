# What all instances share. lib/instances.sh adds name, id, seeds and addresses.
spring:
  main.banner-mode: "off"
  http.clients:
    connect-timeout: 1s
    read-timeout: 2s

gossip:
  cluster-name: drill
  status.health-group: serving

management:
  endpoints.web.exposure.include: health, gossip, gossipevents, gossiptargets, prometheus
  endpoint:
    gossip.access: unrestricted # only the drill's own namespaces reach it
    gossiptargets.show-values: always # Prometheus names each instance by its metadata "host"
    health:
      show-details: always
      group.serving.include: database
  metrics.tags.application: ${spring.application.name}

logging:
  level:
    root: warn
    io.gossip: info
  pattern.console: "%d{HH:mm:ss.SSS} %-5p %m%n"
