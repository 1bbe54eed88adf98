<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.troupe</groupId>
  <artifactId>troupe-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>Troupe</name>
  <description>Strongly consistent, replicated actors for Apache Pekko</description>

  <!-- Whoever releases sets the properties release.*; docs/internals/releasing.md says how. -->
  <url>${release.url}</url>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false">
    <url>${release.scm.url}</url>
    <connection>${release.scm.connection}</connection>
  </scm>
  <developers>
    <developer>
      <name>${release.developer.name}</name>
      <email>${release.developer.email}</email>
    </developer>
  </developers>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>packaging/bom</module>
    <module>dev/testing</module>
    <module>protocols</module>
    <module>packaging/leveldb</module>
    <module>persistence</module>
    <module>packaging/shaded</module>
    <module>actors</module>
    <module>testkit</module>
    <module>sharding</module>
    <module>integrations/management</module>
    <module>integrations/cli</module>
    <module>integrations/s3</module>
    <module>integrations/projection</module>
    <module>packaging/scala3</module>
    <module>app</module>
    <module>dev/system</module>
    <module>dev/simulator</module>
    <module>dev/demo</module>
    <module>dev/compatibility</module>
    <module>dev/fuzz</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <scala.binary.version>2.13</scala.binary.version>
    <!-- The Scala of Pekko's artifacts. -->
    <scala.version>2.13.18</scala.version>
    <typesafe-config.version>1.4.10</typesafe-config.version>
    <!-- The latest Pekko whose BOM and test kits resolve. The profile "pekko2" runs tests on Pekko 2. -->
    <pekko.version>1.7.0</pekko.version>
    <!-- The latest whose pekko-projection-core resolves. -->
    <pekko-projection.version>1.0.0</pekko-projection.version>
    <!-- The latest of these three for Pekko 1. -->
    <pekko-http.version>1.4.2</pekko-http.version>
    <pekko-management.version>1.2.1</pekko-management.version>
    <pekko-jdbc.version>1.1.1</pekko-jdbc.version>
    <micrometer.version>1.18.1</micrometer.version>
    <leveldbjni.version>1.8</leveldbjni.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <pcmind-leveldb.version>1.2</pcmind-leveldb.version>
    <!-- Only for tests, with Pekko's own LevelDB plugin. -->
    <iq80-leveldb.version>0.12</iq80-leveldb.version>
    <protobuf.version>4.37.1</protobuf.version>
    <netty.version>4.2.22.Final</netty.version>
    <tink.version>1.24.0</tink.version>
    <lz4.version>1.17.1</lz4.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <jackson.version>2.23.1</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <j2html.version>1.6.0</j2html.version>
    <logback.version>1.6.10</logback.version>
    <slf4j.version>2.0.20</slf4j.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jspecify.version>1.0.1</jspecify.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <asm.version>9.11.1</asm.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>

    <!-- The files of one module that its Javadoc leaves out: patterns, separated by commas. -->
    <javadoc.internalSources></javadoc.internalSources>
    <!-- The manual, as the site's Javadoc reaches it. A release links to its home page. -->
    <javadoc.manual>{@docRoot}/../../docs/index.html</javadoc.manual>
    <!-- Extra Error Prone flags of one module, e.g. to exclude generated sources. -->
    <errorprone.extra></errorprone.extra>
    <!--
      C1 only: JVMs of tests live for seconds, in which C2 costs more than it gives back. CPU of the
      simulations: 83 s with both, 73 s with C1; of protocols: 23 s and 18 s.
    -->
    <tests.compiler>-XX:TieredStopAtLevel=1</tests.compiler>
    <!--
      With less room for classes, loading them causes full collections. With C1's small default for
      code, the JVM keeps throwing compiled methods away.
    -->
    <tests.memory>-XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=256m</tests.memory>
    <!--
      Test classes that run side by side in one JVM: two where they compute, more where they wait for
      timeouts. Further JVMs would load and warm up all of Pekko again.
    -->
    <tests.concurrent>true</tests.concurrent>
    <tests.parallelism>2</tests.parallelism>
    <!-- Whether tests write to directories in memory. The longer tests have real disks. -->
    <tests.inMemory>true</tests.inMemory>
    <!-- JVMs at a time, where test classes share something and cannot run in one. -->
    <surefire.forks>1</surefire.forks>
    <!-- Test classes that take long should not begin last, while the other JVMs have no more to do. -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
    <!-- Which tests run, by JUnit's tags. The profiles "lint", "ci", "full", "soak" and "network" run the others. -->
    <tests.tags></tests.tags>
    <tests.excludedTags>ci,full,soak,network,structure</tests.excludedTags>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.typesafe</groupId>
        <artifactId>config</artifactId>
        <version>${typesafe-config.version}</version>
      </dependency>
      <dependency>
        <groupId>org.scala-lang</groupId>
        <artifactId>scala-library</artifactId>
        <version>${scala.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http_${scala.binary.version}</artifactId>
        <version>${pekko-http.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http-spray-json_${scala.binary.version}</artifactId>
        <version>${pekko-http.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-management_${scala.binary.version}</artifactId>
        <version>${pekko-management.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-projection-eventsourced_${scala.binary.version}</artifactId>
        <version>${pekko-projection.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-projection-testkit_${scala.binary.version}</artifactId>
        <version>${pekko-projection.version}</version>
      </dependency>
      <dependency>
        <groupId>org.fusesource.leveldbjni</groupId>
        <artifactId>leveldbjni-all</artifactId>
        <version>${leveldbjni.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.pcmind</groupId>
        <artifactId>leveldb</artifactId>
        <version>${pcmind-leveldb.version}</version>
      </dependency>
      <dependency>
        <groupId>org.iq80.leveldb</groupId>
        <artifactId>leveldb</artifactId>
        <version>${iq80-leveldb.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-csv</artifactId>
        <version>${commons-csv.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-codec</groupId>
        <artifactId>commons-codec</artifactId>
        <version>${commons-codec.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.crypto.tink</groupId>
        <artifactId>tink</artifactId>
        <version>${tink.version}</version>
        <!-- Only annotations. -->
        <exclusions>
          <exclusion>
            <groupId>com.google.code.findbugs</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-handler</artifactId>
        <version>${netty.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.j2html</groupId>
        <artifactId>j2html</artifactId>
        <version>${j2html.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm</artifactId>
        <version>${asm.version}</version>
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
        <artifactId>troupe-protocols</artifactId>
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
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-actors</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-app</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-demo</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-sharding</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-system-rig</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <notimestamp>true</notimestamp>
            <quiet>true</quiet>
            <!-- On the class path: Java cannot derive a module name for each of Pekko's jars. -->
            <legacyMode>true</legacyMode>
            <!-- Links to other modules would be made of the home page, which need not have them. -->
            <detectOfflineLinks>false</detectOfflineLinks>
            <!-- Only with this key does the legacy mode give Javadoc a source path, on which it finds the files that are left out. -->
            <excludePackageNames>*.internal:*.internal.*</excludePackageNames>
            <sourceFileExcludes>${javadoc.internalSources}</sourceFileExcludes>
            <top><![CDATA[<p style="margin: 6px"><a href="${javadoc.manual}">The Troupe manual</a></p>]]></top>
          </configuration>
        </plugin>
        <plugin>
          <!-- Writes a POM that needs no parent, and has values where this one has properties. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
          <configuration>
            <flattenMode>ossrh</flattenMode>
            <outputDirectory>${project.build.directory}</outputDirectory>
          </configuration>
          <executions>
            <execution>
              <id>published-pom</id>
              <phase>process-resources</phase>
              <goals>
                <goal>flatten</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <parameters>true</parameters>
            <compilerArgs>
              <!--
                "serial" objects to each of Pekko's lambdas in a package below "internal", and "fallthrough" to the
                code that protoc generates. Error Prone finds a fall-through in all other code.
              -->
              <arg>-Xlint:all,-processing,-classfile,-serial,-fallthrough</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <forkCount>${surefire.forks}</forkCount>
            <groups>${tests.tags}</groups>
            <excludedGroups>${tests.excludedTags}</excludedGroups>
            <!-- Test probes, and ActorSystems that start, wait longer than usual: machines may be busy. -->
            <argLine>-Xmx2g -XX:+UseSerialGC ${tests.memory} ${tests.compiler} --add-opens=java.base/java.nio=ALL-UNNAMED -Dpekko.actor.testkit.typed.timefactor=5 -Dpekko.test.timefactor=5 -Dpekko.logger-startup-timeout=60s -Dpekko.remote.artery.bind.bind-timeout=60s</argLine>
            <systemPropertyVariables>
              <tests.inMemory>${tests.inMemory}</tests.inMemory>
              <!-- The console names each exception, and target/test.log has the frames. -->
              <tests.frames>0</tests.frames>
              <!-- Before the phase package, the class path has the test resources of other modules too. -->
              <logback.configurationFile>${project.build.testOutputDirectory}/logback-test.xml</logback.configurationFile>
            </systemPropertyVariables>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = ${tests.concurrent}
                junit.jupiter.execution.parallel.mode.default = same_thread
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
                # A fork-join pool would start one more class whenever a test waits for a future.
                junit.jupiter.execution.parallel.config.executor-service = worker_thread_pool
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = ${tests.parallelism}
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
          <configuration>
            <protoc>${protobuf.version}</protoc>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <!-- Points generated code at the copy of Protocol Buffers in troupe-shaded. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <execution>
              <id>shaded-protobuf</id>
              <phase>process-sources</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <replace dir="${project.build.directory}/generated-sources/protobuf" encoding="UTF-8"
                           token="com.google.protobuf." value="troupe.shaded.protobuf."/>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>gates</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Troupe builds with Maven 3.10 or later.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Troupe builds with JDK 25 or later.</message>
                </requireJavaVersion>
                <dependencyConvergence/>
                <requirePluginVersions>
                  <unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList>
                </requirePluginVersions>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>src/main/java/**/*.java</include>
              <include>src/test/java/**/*.java</include>
            </includes>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
              <style>GOOGLE</style>
              <reflowLongStrings>true</reflowLongStrings>
            </googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Each JDK has new warnings. Those of 25 fail the build; those of a later one must not. -->
    <profile>
      <id>later-jdk</id>
      <activation>
        <jdk>[26,)</jdk>
      </activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.self="override"/>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!--
      What CI checks beside the tests: the format, what Error Prone and NullAway find, and the structure
      of the code. They take twice as long as all else that compiles.
    -->
    <profile>
      <id>lint</id>
      <properties>
        <tests.excludedTags>ci,full,soak,network</tests.excludedTags>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>jdk-of-lint</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireJavaVersion>
                      <version>[25,26)</version>
                      <message>Run -Plint with JDK 25: the warnings differ from one JDK to the next.</message>
                    </requireJavaVersion>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true ${errorprone.extra}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <!-- Error Prone's warnings would take as long for tests as for all the rest. -->
                  <compilerArgs combine.children="append">
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne -XepDisableAllWarnings</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format-check</id>
                <phase>process-sources</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- For "mvn -Pquick test". The modules whose tests start real nodes skip them in this profile. -->
    <profile>
      <id>quick</id>
    </profile>
    <!-- With -Dtest: the cases of a class in whichever tier they are, but for soaks. -->
    <profile>
      <id>chosen-classes</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tests.excludedTags>soak,network</tests.excludedTags>
      </properties>
    </profile>
     <!-- The longer tests that protect the data, and only those. CI runs them after the others. -->
    <profile>
      <id>ci</id>
      <properties>
        <tests.inMemory>false</tests.inMemory>
        <tests.tags>ci</tests.tags>
        <tests.excludedTags>full,soak,network</tests.excludedTags>
      </properties>
    </profile>

    <!-- The tests that take seconds, and that CI leaves to .ci/full; and only those. -->
    <profile>
      <id>full</id>
      <properties>
        <tests.inMemory>false</tests.inMemory>
        <tests.tags>full</tests.tags>
        <tests.excludedTags>soak,network</tests.excludedTags>
      </properties>
    </profile>

   <!-- The tests that take minutes, and only those; see docs/internals/testing.md. -->
    <profile>
      <id>soak</id>
      <properties>
        <tests.inMemory>false</tests.inMemory>
        <tests.tags>soak</tests.tags>
        <tests.excludedTags>network</tests.excludedTags>
        <!-- Each uses all cores, and some say how long clients waited. -->
        <tests.concurrent>false</tests.concurrent>
        <tests.compiler>-XX:+TieredCompilation</tests.compiler>
      </properties>
    </profile>
    <!-- The tests in Linux's network namespaces, and only those; see docs/internals/testing.md. -->
    <profile>
      <id>network</id>
      <properties>
        <!-- Their nodes are servers, which refuse a directory in memory. -->
        <tests.inMemory>false</tests.inMemory>
        <tests.tags>network</tests.tags>
        <tests.excludedTags></tests.excludedTags>
        <!-- They bound how long nodes are silent, so the nodes of one class need all of the CPU. -->
        <tests.concurrent>false</tests.concurrent>
      </properties>
    </profile>
    <!-- All tests on the pure-Java LevelDB, as on ARM; the processes that they start inherit it. -->
    <profile>
      <id>java-engine</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <environmentVariables>
                <TROUPE_LEVELDB>java</TROUPE_LEVELDB>
              </environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- What is published: with sources, Javadoc, complete POMs and a bill of materials; see dev/release/stage. -->
    <profile>
      <id>release</id>
      <properties>
        <javadoc.manual>${release.url}</javadoc.manual>
      </properties>
      <modules>
        <module>packaging/sbom</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>metadata</id>
                <inherited>false</inherited>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>release.url</property>
                      <regex>https?://\S+</regex>
                      <regexMessage>-Drelease.url must begin with https:// or http://.</regexMessage>
                      <message>Set -Drelease.url to the project's home page.</message>
                    </requireProperty>
                    <requireProperty>
                      <property>release.scm.url</property>
                      <regex>https?://\S+</regex>
                      <regexMessage>-Drelease.scm.url must begin with https:// or http://.</regexMessage>
                      <message>Set -Drelease.scm.url to the page that shows its source.</message>
                    </requireProperty>
                    <requireProperty>
                      <property>release.scm.connection</property>
                      <regex>scm:git:\S+</regex>
                      <regexMessage>-Drelease.scm.connection must be scm:git: and the URL to clone.</regexMessage>
                      <message>Set -Drelease.scm.connection to scm:git: and the URL to clone.</message>
                    </requireProperty>
                    <requireProperty>
                      <property>release.developer.name</property>
                      <regex>\S.*</regex>
                      <regexMessage>-Drelease.developer.name must not be empty.</regexMessage>
                      <message>Set -Drelease.developer.name to who answers for the release.</message>
                    </requireProperty>
                    <requireProperty>
                      <property>release.developer.email</property>
                      <regex>\S+@\S+</regex>
                      <regexMessage>-Drelease.developer.email must be an e-mail address.</regexMessage>
                      <message>Set -Drelease.developer.email to their address.</message>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <!-- The name that Java derives from the jar's file name, which programs may already require. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>3.9.1</version>
            <executions>
              <execution>
                <id>module-name</id>
                <goals>
                  <goal>regex-property</goal>
                </goals>
                <configuration>
                  <name>module.name</name>
                  <value>${project.artifactId}</value>
                  <regex>-</regex>
                  <replacement>.</replacement>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <configuration>
              <archive>
                <manifestEntries>
                  <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
                </manifestEntries>
              </archive>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- No published POM names this one as its parent. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <inherited>false</inherited>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Copies from and into a Cassandra that the tests start; see docs/internals/testing.md. -->
    <profile>
      <id>cassandra</id>
      <modules>
        <module>dev/cassandra/server</module>
        <module>dev/cassandra</module>
      </modules>
    </profile>

    <!-- Tests with databases, and under OpenTelemetry's agent; see docs/internals/testing.md. -->
    <profile>
      <id>mover-and-traces</id>
      <modules>
        <module>dev/mover</module>
        <module>dev/traces</module>
      </modules>
    </profile>

    <!--
      Compiles and runs tests on Pekko 2, against the installed libraries: choose modules below dev
      with -pl, and dev/pekko2 among them. See docs/internals/testing.md.
    -->
    <profile>
      <id>pekko2</id>
      <modules>
        <module>dev/pekko2</module>
      </modules>
      <properties>
        <pekko.version>2.1.0</pekko.version>
        <pekko-http.version>2.0.1</pekko-http.version>
        <pekko-management.version>2.0.0</pekko-management.version>
        <pekko-jdbc.version>2.0.0</pekko-jdbc.version>
        <!-- The test kits of Pekko 2 do not resolve. dev/pekko2 lets these run on it. -->
        <pekko-testkit.version>1.7.0</pekko-testkit.version>
      </properties>
      <dependencyManagement>
        <dependencies>
          <dependency>
            <groupId>org.apache.pekko</groupId>
            <artifactId>pekko-actor-testkit-typed_2.13</artifactId>
            <version>${pekko-testkit.version}</version>
          </dependency>
          <dependency>
            <groupId>org.apache.pekko</groupId>
            <artifactId>pekko-stream-testkit_2.13</artifactId>
            <version>${pekko-testkit.version}</version>
          </dependency>
          <dependency>
            <groupId>org.apache.pekko</groupId>
            <artifactId>pekko-testkit_2.13</artifactId>
            <version>${pekko-testkit.version}</version>
          </dependency>
        </dependencies>
      </dependencyManagement>
      <build>
        <!-- Apart from the default build, whose classes are for another version of Pekko. -->
        <directory>${project.basedir}/target/pekko2</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- Pekko 2 deprecates some of what the tests use. -->
              <compilerArgs combine.self="override"/>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <additionalClasspathElements>
                <element>${maven.multiModuleProjectDirectory}/dev/pekko2/target/pekko2/classes</element>
              </additionalClasspathElements>
              <!--
                Also for the JVMs that tests start. Artery needs the first option, and the test kits the
                second. Pekko2Test checks the version of all else.
              -->
              <environmentVariables>
                <JDK_JAVA_OPTIONS>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED -Dpekko.fail-mixed-versions=off</JDK_JAVA_OPTIONS>
              </environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- The benchmarks bring their baseline with them, so the default build leaves them out. -->
    <profile>
      <id>bench</id>
      <modules>
        <module>bench</module>
      </modules>
    </profile>
  </profiles>
</project>
