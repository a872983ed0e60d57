spring.application.name: shop
server.port: 8080
gossip.seeds: localhost
