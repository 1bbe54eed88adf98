<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>

  <appender name="KEPT" class="io.troupe.management.Logged"/>

  <logger name="io.troupe.audit" level="INFO" additivity="false">
    <appender-ref ref="KEPT"/>
  </logger>

  <root level="WARN">
    <appender-ref ref="KEPT"/>
    <appender-ref ref="OUT"/>
  </root>
</configuration>
