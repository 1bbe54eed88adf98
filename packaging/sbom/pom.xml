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

  <artifactId>troupe-sbom</artifactId>
  <packaging>pom</packaging>
  <name>Troupe :: sbom</name>
  <description>A CycloneDX bill of materials: Troupe's published jars, what they depend on, and what they contain.</description>

  <dependencies>
    <!-- These bring all other published jars. -->
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-management</artifactId>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-s3</artifactId>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-projection</artifactId>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-testkit</artifactId>
    </dependency>

    <!-- In troupe-shaded. Maven does not pass them on, as they are optional there. -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.crypto.tink</groupId>
      <artifactId>tink</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jctools</groupId>
      <artifactId>jctools-core</artifactId>
      <!-- Netty contains it; ShadedLibrariesTest compares the versions. -->
      <version>4.0.7</version>
    </dependency>

    <!-- In troupe-leveldb. -->
    <dependency>
      <groupId>io.github.pcmind</groupId>
      <artifactId>leveldb</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.google.errorprone</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.j2objc</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.guava</groupId>
          <artifactId>listenablefuture</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <updatePomFile>true</updatePomFile>
        </configuration>
      </plugin>
      <plugin>
        <!-- Makes target/bom.json, which is published with the classifier "cyclonedx". -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputFormat>json</outputFormat>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
