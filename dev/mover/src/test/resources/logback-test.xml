<configuration>
  <!-- The tests stop nodes and databases in the middle of copies, so errors are expected. -->
  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
    <file>target/test.log</file>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${TROUPE_TEST_LOG:-WARN}">
    <appender-ref ref="FILE"/>
  </root>
</configuration>
