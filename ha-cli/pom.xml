<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-cli</artifactId>
  <name>ha-cli</name>
  <description>hactl: the operator's command line</description>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-api</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-vm</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-backup</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-agents</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-fencing</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-setup</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-policy-engine</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-pacemaker</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-picocli</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
