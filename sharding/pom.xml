<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.troupe</groupId>
    <artifactId>troupe-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>troupe-sharding</artifactId>
  <name>Troupe :: sharding</name>
  <description>Pekko's sharded entities and their events, replicated: shard groups, the ring coordinator, and plugins for Pekko Persistence.</description>

  <properties>
    <javadoc.internalSources>**/internal/**,**/spi/**,**/sharding/store/**,**/RingNode.java</javadoc.internalSources>
    <tests.parallelism>4</tests.parallelism>
    <!-- Generated code passes -Xlint:all; only Error Prone has opinions on it. -->
    <errorprone.extra>-XepExcludedPaths:.*/generated-sources/.*</errorprone.extra>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-protocols</artifactId>
    </dependency>

    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-persistence</artifactId>
    </dependency>

    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-actors</artifactId>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-typed_${scala.binary.version}</artifactId>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-sharding-typed_${scala.binary.version}</artifactId>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence_${scala.binary.version}</artifactId>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-query_${scala.binary.version}</artifactId>
    </dependency>

    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-shaded</artifactId>
    </dependency>

    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>

    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-persistence</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>io.troupe</groupId>
      <artifactId>troupe-testkit</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-projection-eventsourced_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-projection-testkit_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-testkit_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-slf4j_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>

    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Generates io.troupe.sharding.internal.proto from src/main/proto. -->
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <sourceDirectories>
            <sourceDirectory>${project.basedir}/src/main/proto</sourceDirectory>
          </sourceDirectories>
        </configuration>
        <executions>
          <execution>
            <id>wire-format</id>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      Builds and tests examples/bank with the oldest supported versions, against artifacts that it
      installs below target. -Dlater.jdk names the JDK of the last run; the default is the build's.
    -->
    <profile>
      <id>versions</id>
      <properties>
        <later.jdk>${java.home}</later.jdk>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-invoker-plugin</artifactId>
            <version>3.9.1</version>
            <configuration>
              <projectsDirectory>${project.basedir}/../examples</projectsDirectory>
              <pomIncludes>
                <pomInclude>bank/pom.xml</pomInclude>
              </pomIncludes>
              <localRepositoryPath>${project.build.directory}/it-repository</localRepositoryPath>
              <goals>
                <goal>test</goal>
              </goals>
              <streamLogs>true</streamLogs>
              <timeoutInSeconds>600</timeoutInSeconds>
            </configuration>
            <executions>
              <execution>
                <id>install</id>
                <goals>
                  <goal>install</goal>
                </goals>
              </execution>
              <execution>
                <id>oldest-pekko</id>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <cloneProjectsTo>${project.build.directory}/it/oldest-pekko</cloneProjectsTo>
                  <properties>
                    <pekko.version>1.1.5</pekko.version>
                    <!-- Queries, and so EventCopy, need Pekko 1.2. -->
                    <test>*Test,!CopyEventsTest</test>
                  </properties>
                </configuration>
              </execution>
              <execution>
                <id>oldest-pekko-with-queries</id>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <cloneProjectsTo>${project.build.directory}/it/queries</cloneProjectsTo>
                  <properties>
                    <pekko.version>1.2.1</pekko.version>
                    <test>CopyEventsTest</test>
                  </properties>
                </configuration>
              </execution>
              <execution>
                <id>scala-3</id>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <projectsDirectory>src/it</projectsDirectory>
                  <pomIncludes>
                    <pomInclude>scala-3/pom.xml</pomInclude>
                  </pomIncludes>
                  <cloneProjectsTo>${project.build.directory}/it/scala-3</cloneProjectsTo>
                  <javaHome>${later.jdk}</javaHome>
                  <properties>
                    <bank>${project.basedir}/../examples/bank</bank>
                  </properties>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
