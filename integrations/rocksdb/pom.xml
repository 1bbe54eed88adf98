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

  <artifactId>troupe-rocksdb</artifactId>
  <name>Troupe :: RocksDB</name>
  <description>RocksDB as the storage engine for the state of the shards.</description>

  <properties>
    <rocksdb.version>11.14.0</rocksdb.version>
    <!-- It has no API. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <!-- The application has it already, with the Pekko artifacts for its own version of Scala. -->
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-persistence</artifactId>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <version>${rocksdb.version}</version>
    </dependency>

    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The tests that each engine must pass are not published, so this module compiles them, too. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.testSourceDirectory}</root>
                <root>${project.basedir}/../../persistence/src/test/java</root>
              </compileSourceRoots>
              <testIncludes>
                <include>io/troupe/rocksdb/**</include>
                <include>io/troupe/persistence/database/*Contract.java</include>
                <include>io/troupe/persistence/database/TestedEngine.java</include>
                <include>io/troupe/persistence/database/package-info.java</include>
              </testIncludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
