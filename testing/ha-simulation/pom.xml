<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ha-simulation</artifactId>
  <name>ha-simulation</name>
  <description>Simulated clusters of real controllers in virtual time</description>

  <properties>
    <!-- On one thread, this module finishes last and leaves a core idle. -->
    <test.classes>concurrent</test.classes>
    <test.threads>2</test.threads>
    <jit.level>1</jit.level>
  </properties>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-daemon</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The oracle reads stack traces. -->
          <argLine>${test.jvm.args} -XX:TieredStopAtLevel=${jit.level} -XX:-OmitStackTraceInFastThrow</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The optimizing compiler pays off only in the slow tests. -->
      <id>long-runs</id>
      <activation><property><name>groups</name></property></activation>
      <properties>
        <jit.level>4</jit.level>
      </properties>
    </profile>
  </profiles>
</project>
