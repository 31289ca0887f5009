<?xml version="1.0" encoding="UTF-8"?>
<!-- Lists the dependencies of bin/format. This is not a module of the build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>ha-format</artifactId>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId></dependency>
  </dependencies>
</project>
