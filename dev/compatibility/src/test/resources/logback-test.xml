<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n%ex{${tests.frames:-full}}</pattern>
    </encoder>
  </appender>
  <logger name="io.troupe" level="${tests.log:-WARN}"/>
  <logger name="org.apache.pekko" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="out"/>
  </root>
</configuration>
