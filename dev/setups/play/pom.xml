<?xml version="1.0" encoding="UTF-8"?>
<!-- The service in Play's own ActorSystem. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>setups</groupId>
    <artifactId>setups</artifactId>
    <version>1</version>
  </parent>

  <artifactId>play</artifactId>

  <properties>
    <play.version>3.0.12</play.version>
  </properties>

  <!-- Play brings older versions of these, and of Pekko, whose BOM the parent imports. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http-bom_2.13</artifactId>
        <!-- The latest BOM that resolves. -->
        <version>1.3.0</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <!-- The minor version of pekko-serialization-jackson. -->
        <version>2.21.10</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>setups</groupId>
      <artifactId>trial</artifactId>
      <version>1</version>
    </dependency>
    <dependency>
      <groupId>org.playframework</groupId>
      <artifactId>play-pekko-http-server_2.13</artifactId>
      <version>${play.version}</version>
    </dependency>
    <dependency>
      <groupId>org.playframework</groupId>
      <artifactId>play-java_2.13</artifactId>
      <version>${play.version}</version>
    </dependency>
  </dependencies>
</project>
