spring:
  main.banner-mode: "off"
  application:
    name: books

logging:
  level.root: error
  pattern.console: "%d{HH:mm:ss.SSS} %-5p %m%n"
