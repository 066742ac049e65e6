<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.bourse</groupId>
    <artifactId>bourse</artifactId>
    <version>0.4.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>bourse-webroot</artifactId>
  <name>Bourse web page</name>
  <description>The browser client. The jar carries the built page below webroot/.</description>

  <build>
    <!-- Where Vite writes the page, for each build. -->
    <outputDirectory>${project.basedir}/target/classes</outputDirectory>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <executable>${project.basedir}/build/maven.sh</executable>
        </configuration>
        <executions>
          <execution>
            <id>page</id>
            <phase>process-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <arguments><argument>page</argument></arguments>
            </configuration>
          </execution>
          <!-- Before any test, because the browser tests and the unit tests run at the same time. -->
          <execution>
            <id>compile-tests</id>
            <phase>test-compile</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <arguments><argument>compile-tests</argument></arguments>
            </configuration>
          </execution>
          <execution>
            <id>test</id>
            <phase>test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <arguments><argument>test</argument></arguments>
            </configuration>
          </execution>
          <execution>
            <id>check</id>
            <phase>integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <arguments><argument>check</argument></arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
