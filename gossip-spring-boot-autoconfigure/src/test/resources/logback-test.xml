<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <!-- Application context runners do not set logging up: Netty and Spring would tell their whole lives at DEBUG. -->
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{36} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.gossip.spring.support.isolation" level="INFO"/>
  <logger name="io.gossip.spring.cache" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
