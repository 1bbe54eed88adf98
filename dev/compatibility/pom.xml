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

  <artifactId>troupe-compatibility</artifactId>
  <name>Troupe :: compatibility</name>
  <description>Tests that the programs of the latest release and the data of every release still work. Not published.</description>

  <properties>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <tests.parallelism>4</tests.parallelism>
    <jar.skipIfEmpty>true</jar.skipIfEmpty>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-protocols</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-persistence</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-actors</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-sharding</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-app</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-demo</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The contracts for authors of plugins are published, too. -->
      <groupId>io.troupe</groupId>
      <artifactId>troupe-persistence</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-testkit_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For programs that move from Pekko's own LevelDB plugin. -->
      <groupId>org.iq80.leveldb</groupId>
      <artifactId>leveldb</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>quick</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <!-- With the profile "ci" or "soak": runs the releases, which build-releases builds, beside this build. -->
    <profile>
      <id>releases</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <releases.built>true</releases.built>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
