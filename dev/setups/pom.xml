<?xml version="1.0" encoding="UTF-8"?>
<!--
  Starts examples/wallets as other people would, from Troupe's installed artifacts. Each module is one
  application's build, and the module "tests" starts them all. Run it with the script beside this
  file.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>setups</groupId>
  <artifactId>setups</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <modules>
    <module>../../examples/wallets</module>
    <module>trial</module>
    <module>oldest-pekko</module>
    <module>oldest-queries</module>
    <module>refused-pekko</module>
    <module>old-slf4j</module>
    <module>scala3</module>
    <module>pekko2</module>
    <module>pekko2-scala</module>
    <module>pekko2-scala3</module>
    <module>pekko2-tutorial</module>
    <module>tutorial</module>
    <module>shaded</module>
    <module>spring-boot</module>
    <module>play</module>
    <module>journal-alone</module>
    <module>tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <troupe.version>0.1.0-SNAPSHOT</troupe.version>
    <!-- The Pekko that Troupe brings. -->
    <pekko.version>1.7.0</pekko.version>
    <scala.binary.version>2.13</scala.binary.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.troupe</groupId>
        <artifactId>troupe-bom</artifactId>
        <version>${troupe.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
