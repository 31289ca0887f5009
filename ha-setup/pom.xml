<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-setup</artifactId>
  <name>ha-setup</name>
  <description>The logic of hactl init, join and doctor</description>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-model</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-posix</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-host</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-api</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-membership</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-agents</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-fencing</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
