<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>flag-agent</artifactId>
  <version>1</version>
  <name>flag-agent</name>
  <description>An agent of one's own: the jar goes into the daemon's directory of plugins</description>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
  </properties>

  <dependencies>
    <!-- The daemon provides this library, so the plugin does not include it. -->
    <dependency><groupId>ha</groupId><artifactId>ha-agents</artifactId><version>2.0.0-SNAPSHOT</version><scope>provided</scope></dependency>
  </dependencies>
</project>
