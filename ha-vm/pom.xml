<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-vm</artifactId>
  <name>ha-vm</name>
  <description>The jobs for VMs, their images and their snapshots</description>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-model</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-posix</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-host</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-agents</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-api</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-jobs</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-storage</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-host</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-jobs</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-storage</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
