<?xml version="1.0" encoding="UTF-8"?>
<!--
  Builds the Java examples in one run of Maven; dev/setups builds the Scala example. This is not their
  parent: each example stands for itself, so that its folder can be copied.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>examples</groupId>
  <artifactId>examples</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>bank</module>
    <module>counters</module>
    <module>shop</module>
    <module>parcels</module>
    <module>seats</module>
  </modules>
</project>
