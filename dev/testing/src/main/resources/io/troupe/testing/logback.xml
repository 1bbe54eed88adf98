<!--
  Tests make nodes fail, and nodes log that. Under Maven the console only names each exception, and
  the file has the frames. .ci/check-logs reads both.
-->
<included>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n%ex{${tests.frames:-full}}</pattern>
    </encoder>
  </appender>
  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
    <file>target/test.log</file>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.troupe" level="${TROUPE_TEST_LOG:-WARN}"/>
  <logger name="org.apache.pekko" level="${TROUPE_TEST_LOG:-ERROR}"/>
  <root level="WARN">
    <appender-ref ref="CONSOLE"/>
    <appender-ref ref="FILE"/>
  </root>
</included>
