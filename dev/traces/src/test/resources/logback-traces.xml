<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <!-- The agent adds trace_id. -->
    <encoder><pattern>%logger{0} %msg %X{trace_id:-none}%n</pattern></encoder>
  </appender>
  <logger name="seen" level="INFO"/>
  <root level="WARN"><appender-ref ref="out"/></root>
</configuration>
