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

  <artifactId>bourse-fix</artifactId>
  <name>Bourse FIX</name>

  <properties>
    <main.class>dev.bourse.fix.FixApplication</main.class>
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
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-marketdata</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quickfixj</groupId>
      <artifactId>quickfixj-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quickfixj</groupId>
      <artifactId>quickfixj-messages-fix44</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quickfixj</groupId>
      <artifactId>quickfixj-messages-fix50sp2</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quickfixj</groupId>
      <artifactId>quickfixj-messages-fixt11</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-servers</artifactId>
      <scope>test</scope>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
