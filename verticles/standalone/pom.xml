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

  <artifactId>bourse-standalone</artifactId>
  <name>Bourse standalone</name>

  <properties>
    <main.class>dev.bourse.standalone.StandaloneApplication</main.class>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-platform</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-servers</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-data</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-state</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-classification</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-web</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-exchange-node</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-marketdata</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-fix</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-dialect</artifactId>
    </dependency>
    <!-- The dialects, which are found as services. -->
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-binance</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-alpaca</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-reporting</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-history</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-platform</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
