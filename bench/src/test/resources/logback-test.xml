<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- The rivals log a stack trace for each connection that is not open yet, or not any more. -->
  <logger name="com.alipay" level="${TROUPE_TEST_LOG:-OFF}"/>
  <logger name="org.jgroups" level="${TROUPE_TEST_LOG:-OFF}"/>
  <logger name="org.apache.pekko" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
