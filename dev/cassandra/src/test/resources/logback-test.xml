<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.troupe" level="${TROUPE_TEST_LOG:-WARN}"/>
  <logger name="org.apache.pekko" level="${TROUPE_TEST_LOG:-ERROR}"/>
  <root level="WARN">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
