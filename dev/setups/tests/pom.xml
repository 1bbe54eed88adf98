<?xml version="1.0" encoding="UTF-8"?>
<!-- Starts what the other modules have built, and checks its linkage. It must be built last. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>setups</groupId>
    <artifactId>setups</artifactId>
    <version>1</version>
  </parent>

  <artifactId>tests</artifactId>

  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-tree</artifactId>
      <version>9.11.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>agent</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.opentelemetry.javaagent</groupId>
                  <artifactId>opentelemetry-javaagent</artifactId>
                  <version>2.34.0</version>
                  <destFileName>agent.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.opentelemetry</groupId>
                  <artifactId>opentelemetry-api</artifactId>
                  <version>1.69.1</version>
                  <destFileName>api/api.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.opentelemetry</groupId>
                  <artifactId>opentelemetry-context</artifactId>
                  <version>1.69.1</version>
                  <destFileName>api/context.jar</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.opentelemetry</groupId>
                  <artifactId>opentelemetry-common</artifactId>
                  <version>1.69.1</version>
                  <destFileName>api/common.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
