<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-daemon</artifactId>
  <name>ha-daemon</name>
  <description>had: the main loop, the I/O adapters and the API server</description>

  <properties>
    <test.classes>concurrent</test.classes>
  </properties>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-policy-engine</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-membership</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-agents</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-fencing</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-posix</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-host</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-api</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-jobs</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-storage</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-vm</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-backup</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-core</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-setup</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-console</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-unixdomain-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-core</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-host</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-jobs</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-storage</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-vm</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
