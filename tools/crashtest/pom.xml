<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.bourse</groupId>
    <artifactId>bourse</artifactId>
    <version>0.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>bourse-crashtest</artifactId>
  <name>Bourse crash test</name>

  <properties>
    <main.class>dev.bourse.crashtest.command.SandboxApplication</main.class>
  </properties>

  <dependencies>
    <!-- The sandbox's archive has this module and its libraries. It leaves out those that a sandbox never loads. -->
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-sandbox</artifactId>
      <exclusions>
        <!-- Formats of files that few recordings have. The class Library reports that they are missing. -->
        <exclusion><groupId>org.duckdb</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.arrow</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></exclusion>
        <exclusion><groupId>com.github.luben</groupId><artifactId>*</artifactId></exclusion>
        <!-- The page of a sandbox has only the built-in engines. -->
        <exclusion><groupId>com.microsoft.onnxruntime</groupId><artifactId>*</artifactId></exclusion>
        <!-- A sandbox is one process, and keeps everything in memory. -->
        <exclusion><groupId>com.hazelcast</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.vertx</groupId><artifactId>vertx-hazelcast</artifactId></exclusion>
        <exclusion><groupId>io.aeron</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.vertx</groupId><artifactId>vertx-redis-client</artifactId></exclusion>
        <exclusion><groupId>io.vertx</groupId><artifactId>vertx-pg-client</artifactId></exclusion>
        <exclusion><groupId>org.postgresql</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.flywaydb</groupId><artifactId>*</artifactId></exclusion>
        <!-- A class for each type of message, which only clients use. quickfixj-core has the dictionaries. -->
        <exclusion><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fix44</artifactId></exclusion>
        <exclusion><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fix50sp2</artifactId></exclusion>
        <exclusion><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fixt11</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-programs</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-platform</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>${project.artifactId}</finalName>
    <plugins>
      <!-- The program is a second jar, because its class path must not reach the modules that depend on this one. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>program</id>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>program</classifier>
              <forceCreation>true</forceCreation>
              <archive><manifest><addClasspath>true</addClasspath></manifest></archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
