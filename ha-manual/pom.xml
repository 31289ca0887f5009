<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-manual</artifactId>
  <name>ha-manual</name>
  <description>Generates the man pages and the shell completion during the build</description>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-model</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-agents</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-fencing</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-daemon</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-cli</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-demo</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-picocli</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
