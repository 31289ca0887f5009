<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-policy-engine</artifactId>
  <name>ha-policy-engine</name>
  <description>The scheduler, which computes a plan from the configuration and the cluster state</description>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-model</artifactId></dependency>
    <dependency><groupId>org.quartz-scheduler</groupId><artifactId>quartz</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
