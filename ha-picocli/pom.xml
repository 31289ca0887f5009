<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-picocli</artifactId>
  <name>ha-picocli</name>
  <!-- The released jar has Java 5 class files, which the JVM's startup cache does not accept.
       Loading and verifying them would take a third of the time of a short hactl command. -->
  <description>picocli, compiled for this version of Java from its released sources</description>

  <build>
    <sourceDirectory>${project.build.directory}/picocli</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <phase>generate-sources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>info.picocli</groupId>
                  <artifactId>picocli</artifactId>
                  <version>${picocli.version}</version>
                  <classifier>sources</classifier>
                </artifactItem>
              </artifactItems>
              <includes>**/*.java</includes>
              <outputDirectory>${project.build.sourceDirectory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Our warnings and static analysis do not apply to third-party code. -->
          <proc>none</proc>
          <showWarnings>false</showWarnings>
          <failOnWarning>false</failOnWarning>
          <compilerArgs combine.self="override">
            <arg>-Xlint:none</arg>
            <arg>-nowarn</arg>
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
          </compilerArgs>
          <annotationProcessorPaths combine.self="override"/>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
