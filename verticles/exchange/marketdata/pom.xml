<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.bourse</groupId>
    <artifactId>bourse</artifactId>
    <version>0.4.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>bourse-marketdata</artifactId>
  <name>Bourse market data</name>

  <properties>
    <main.class>dev.bourse.marketdata.MarketDataApplication</main.class>
    <codecs.schemas>multicast.xml</codecs.schemas>
    <codecs.package>dev/bourse/marketdata/protocol</codecs.package>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-platform</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-exchange-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-exchange-node</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-platform</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-openapi</artifactId>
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
