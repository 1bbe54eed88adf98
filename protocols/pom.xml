<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.troupe</groupId>
    <artifactId>troupe-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>troupe-protocols</artifactId>
  <name>Troupe :: protocols</name>
  <description>The consensus protocols as pure, deterministic state machines. JDK only.</description>

  <properties>
    <javadoc.internalSources>
      **/FrameArchive.java,**/paxos/**,**/support/**,**/Outbox.java,
      **/raft/Raft*,**/LogEvent.java,**/Output.java,**/PersistentState.java,**/Refusal.java,
      **/SnapshotFile.java,**/Vote.java,**/raft/Leader*,**/CatchUpPermit.java,**/CopyPermit.java,
      **/WriteLatencies.java
    </javadoc.internalSources>
  </properties>

  <dependencies>
    <dependency>
      <!-- Its MurmurHash3 is what ours is held against. -->
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
