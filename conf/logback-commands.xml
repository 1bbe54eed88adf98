<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <!-- Commands but "node" answer on standard output; what they have to log goes to standard error. -->
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>

  <!-- The nodes that "raft propose" and "paxos propose" play keep nothing, on purpose. -->
  <logger name="io.troupe.actors.internal.node.NodeJournal" level="ERROR"/>

  <root level="WARN">
    <appender-ref ref="ERR"/>
  </root>
</configuration>
