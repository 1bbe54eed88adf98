<?xml version="1.0" encoding="UTF-8"?>
<!--
  Troupe's jars run on Scala 2.13 and 3, but their POMs name Pekko's artifacts for 2.13. Each module
  here has no classes: it brings one of those jars with Pekko's artifacts for Scala 3. The names do
  not end in _3, because sbt refuses troupe-sharding_3 beside troupe-sharding.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.troupe</groupId>
    <artifactId>troupe-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>troupe-scala3-parent</artifactId>
  <packaging>pom</packaging>
  <name>Troupe :: Scala 3</name>

  <modules>
    <module>sharding</module>
    <module>management</module>
    <module>s3</module>
    <module>testkit</module>
  </modules>

  <properties>
    <scala.binary.version>3</scala.binary.version>
    <!-- The latest version whose artifacts for Scala 3 all resolve. -->
    <pekko.version>1.4.0</pekko.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.scala-lang</groupId>
        <artifactId>scala3-library_3</artifactId>
        <!-- The line of long-term support, so that an application may use any later Scala. -->
        <version>3.3.9</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <!-- No published POM names this one as its parent. -->
            <inherited>false</inherited>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
