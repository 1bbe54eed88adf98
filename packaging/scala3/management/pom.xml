<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.troupe</groupId>
    <artifactId>troupe-scala3-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>troupe-management-scala3</artifactId>
  <name>Troupe :: Scala 3 :: management</name>
  <description>troupe-management, with Pekko's artifacts for Scala 3.</description>

  <dependencies>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-management</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.apache.pekko</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-sharding-scala3</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- As in troupe-management. -->
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-management_3</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.apache.pekko</groupId>
          <artifactId>pekko-actor_3</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apache.pekko</groupId>
          <artifactId>pekko-stream_3</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.apache.pekko</groupId>
          <artifactId>pekko-http-spray-json_3</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-http_3</artifactId>
    </dependency>
    <!-- The minor version of pekko-serialization-jackson, whose Scala module refuses any other. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>2.20.2</version>
    </dependency>
  </dependencies>
</project>
