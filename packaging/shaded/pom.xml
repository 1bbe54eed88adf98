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

  <artifactId>troupe-shaded</artifactId>
  <name>Troupe :: shaded</name>
  <description>Protocol Buffers (BSD-3-Clause), Netty, Tink, Gson, Commons CSV and parts of Commons IO and Commons Codec (Apache-2.0) under other package names, so that an application may have any version of them.</description>

  <!-- Optional, because the jar contains them. -->
  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.google.crypto.tink</groupId>
      <artifactId>tink</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/main/filtered</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <!-- The jar is made right after compiling, so that "mvn test" finds it in the reactor. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <phase>compile</phase>
            <configuration>
              <forceCreation>true</forceCreation>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>compile</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>com.google.protobuf:*</include>
                  <include>io.netty:*</include>
                  <include>com.google.crypto.tink:*</include>
                  <include>com.google.code.gson:*</include>
                  <include>org.apache.commons:commons-csv</include>
                  <include>commons-io:commons-io</include>
                  <include>commons-codec:commons-codec</include>
                </includes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>com.google.protobuf:*</artifact>
                  <includes>
                    <include>com/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>io.netty:*</artifact>
                  <includes>
                    <include>io/**</include>
                    <!-- Scanners recognise a library and its version by this file. -->
                    <include>META-INF/maven/**/pom.properties</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>com.google.crypto.tink:*</artifact>
                  <includes>
                    <include>com/**</include>
                  </includes>
                  <!-- Not used, and they refer to libraries that the jar lacks. -->
                  <excludes>
                    <exclude>com/google/crypto/tink/util/KeysDownloader*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>com.google.code.gson:*</artifact>
                  <includes>
                    <include>com/**</include>
                    <include>META-INF/maven/**/pom.properties</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>org.apache.commons:commons-csv</artifact>
                  <includes>
                    <include>org/**</include>
                    <include>META-INF/maven/**/pom.properties</include>
                  </includes>
                </filter>
                <!-- Of the next two, only the classes that Commons CSV loads to write texts. Its parser needs more. -->
                <filter>
                  <artifact>commons-io:commons-io</artifact>
                  <includes>
                    <include>org/apache/commons/io/output/AppendableOutputStream.class</include>
                    <include>META-INF/maven/**/pom.properties</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>commons-codec:commons-codec</artifact>
                  <includes>
                    <include>org/apache/commons/codec/binary/Base64OutputStream.class</include>
                    <include>org/apache/commons/codec/binary/BaseNCodecOutputStream.class</include>
                    <include>META-INF/maven/**/pom.properties</include>
                  </includes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>com.google.protobuf</pattern>
                  <shadedPattern>troupe.shaded.protobuf</shadedPattern>
                </relocation>
                <relocation>
                  <!-- A system property that DirectPort sets. Below "troupe" it would be an unknown key of the configuration. -->
                  <pattern>io.netty.jfr.enabled</pattern>
                  <shadedPattern>io.troupe.netty.jfr.enabled</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty</pattern>
                  <shadedPattern>troupe.shaded.io.netty</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.crypto.tink</pattern>
                  <shadedPattern>troupe.shaded.tink</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.gson</pattern>
                  <shadedPattern>troupe.shaded.gson</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons</pattern>
                  <shadedPattern>troupe.shaded.commons</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A jar with the same bytes keeps its time. With a new time, all modules would compile again. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>shaded-protobuf</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>keep-time</id>
            <phase>compile</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="target/last" overwrite="true" preservelastmodified="true">
                  <fileset file="target/${project.build.finalName}.jar">
                    <different targetdir="target/last"/>
                  </fileset>
                </copy>
                <copy file="target/last/${project.build.finalName}.jar" todir="target" overwrite="true" preservelastmodified="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
