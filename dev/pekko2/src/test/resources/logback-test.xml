<configuration>
  <include resource="io/troupe/testing/logback.xml"/>
</configuration>
