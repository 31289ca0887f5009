<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ha-checks</artifactId>
  <name>ha-checks</name>
  <description>Checks of the architecture, the sources and the documentation</description>

  <properties>
    <!-- This module is built last, so a single thread would leave a CPU idle. -->
    <test.classes>concurrent</test.classes>
    <test.threads>2</test.threads>
    <!-- google-java-format uses internal classes of the compiler. -->
    <formatter.jvm.args>
      --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED
      --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED
      --sun-misc-unsafe-memory-access=allow
    </formatter.jvm.args>
  </properties>

  <dependencies>
    <!-- These two depend on all other modules, so Maven compiles the whole product before the checks run. -->
    <dependency><groupId>ha</groupId><artifactId>ha-manual</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-testing</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- There is no target/classes: this module has tests only. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${test.jvm.args} ${formatter.jvm.args}</argLine>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><id>default-jar</id><phase>none</phase></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
