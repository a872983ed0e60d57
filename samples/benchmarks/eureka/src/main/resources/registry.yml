spring.main.banner-mode: "off"

# The one server of its kind: it registers with no other.
eureka.client:
  register-with-eureka: false
  fetch-registry: false

logging:
  level.root: error
  pattern.console: "%d{HH:mm:ss.SSS} %-5p %m%n"
