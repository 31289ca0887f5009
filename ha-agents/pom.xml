<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-agents</artifactId>
  <name>ha-agents</name>
  <description>Resource agents, their executor and the bridge to OCF scripts</description>

  <properties>
    <test.classes>concurrent</test.classes>
  </properties>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-model</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-posix</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-host</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-host</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration><excludedGroups>namespace</excludedGroups></configuration>
          </execution>
          <!-- Threads that start in a network namespace stay there, including the carriers of virtual threads.
               These tests therefore get their own JVM. -->
          <execution>
            <id>namespaces</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <groups>namespace &amp; (${groups})</groups>
              <properties>
                <configurationParameters>junit.jupiter.execution.parallel.enabled = false</configurationParameters>
              </properties>
              <systemPropertyVariables><ha.test.namespaces>true</ha.test.namespaces></systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
