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

  <artifactId>bourse-chaos</artifactId>
  <name>Bourse failure suite</name>

  <properties>
    <main.class>dev.bourse.chaos.ChaosCommand</main.class>
    <runs-in-place>true</runs-in-place>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-chaos-venues</artifactId>
    </dependency>
    <!-- The example client runs on the engine of verticles/exchange/fix. It refers to the messages of all versions. -->
    <dependency>
      <groupId>org.quickfixj</groupId>
      <artifactId>quickfixj-examples-banzai</artifactId>
      <version>2.1.0</version>
      <exclusions>
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.quickfixj</groupId>
      <artifactId>quickfixj-messages-all</artifactId>
      <version>${quickfixj.version}</version>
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
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
