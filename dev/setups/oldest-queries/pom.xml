<?xml version="1.0" encoding="UTF-8"?>
<!-- The oldest Pekko that is tested with queries and projections. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>setups</groupId>
    <artifactId>setups</artifactId>
    <version>1</version>
  </parent>

  <artifactId>oldest-queries</artifactId>
  <packaging>pom</packaging>

  <properties>
    <pekko.version>1.2.1</pekko.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>2.19.2</version>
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
  </dependencies>
</project>
