<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-demo</artifactId>
  <name>ha-demo</name>
  <description>hactl demo: a real cluster on loopback and a failover to watch</description>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-cli</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-fencing</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-daemon</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-picocli</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
