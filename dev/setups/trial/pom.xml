<?xml version="1.0" encoding="UTF-8"?>
<!-- The program that every setup runs, on the Pekko that Troupe brings. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>setups</groupId>
    <artifactId>setups</artifactId>
    <version>1</version>
  </parent>

  <artifactId>trial</artifactId>

  <dependencies>
    <dependency>
      <groupId>wallets</groupId>
      <artifactId>wallets</artifactId>
      <version>1</version>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-management</artifactId>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-testkit</artifactId>
    </dependency>
    <!-- Only its linkage is checked. -->
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-s3</artifactId>
    </dependency>
    <!-- Only TracedTrial needs it. -->
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <version>1.69.1</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
