spring.application.name: stock
server.port: 8081
gossip.seeds: localhost
