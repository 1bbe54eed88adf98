<configuration>
  <include resource="io/troupe/testing/logback.xml"/>

  <appender name="KEPT" class="io.troupe.management.Logged"/>

  <logger name="org.apache.pekko" level="${TROUPE_TEST_LOG:-WARN}"/>
  <logger name="io.troupe.audit" level="INFO" additivity="false">
    <appender-ref ref="KEPT"/>
  </logger>
  <root>
    <appender-ref ref="KEPT"/>
  </root>
</configuration>
