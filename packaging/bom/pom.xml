<?xml version="1.0" encoding="UTF-8"?>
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

  <artifactId>troupe-bom</artifactId>
  <packaging>pom</packaging>
  <name>Troupe :: BOM</name>
  <description>The versions of Troupe's artifacts, for applications to import.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-protocols</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-leveldb</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-shaded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-persistence</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-persistence</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-actors</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-sharding</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-management</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-s3</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-projection</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- With its parent, the BOM would also pin all that Troupe's own build uses. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <updatePomFile>true</updatePomFile>
          <pomElements>
            <dependencyManagement>interpolate</dependencyManagement>
            <dependencies>remove</dependencies>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
