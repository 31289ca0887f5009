<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ha-e2e</artifactId>
  <name>ha-e2e</name>
  <description>End-to-end tests with real daemons</description>

  <properties>
    <test.classes>concurrent</test.classes>
    <test.threads>3</test.threads>
  </properties>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-daemon</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-fencing</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-daemon</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.openapiprocessor</groupId><artifactId>openapi-parser</artifactId><version>${openapi-parser.version}</version><scope>test</scope></dependency>
    <dependency>
      <!-- The tests use only the axe-core script from this jar. -->
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <version>${axe.version}</version>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- There is no target/classes: this module has tests only. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><id>default-jar</id><phase>none</phase></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
