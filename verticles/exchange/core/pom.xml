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

  <artifactId>bourse-exchange-core</artifactId>
  <name>Bourse exchange core</name>

  <properties>
    <codecs.schemas>core.xml sequencer.xml</codecs.schemas>
    <codecs.package>dev/bourse/exchange/protocol</codecs.package>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-market</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Generates the writers, the dispatch and the listeners from core.xml, unless neither it nor the generator has changed. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>${build-helper-plugin.version}</version>
        <executions>
          <execution>
            <id>protocol</id>
            <phase>initialize</phase>
            <goals><goal>add-source</goal><goal>uptodate-property</goal></goals>
            <configuration>
              <sources><source>${project.build.directory}/generated-sources/protocol</source></sources>
              <name>protocol.current</name>
              <value>true</value>
              <else>false</else>
              <fileSet>
                <directory>${project.basedir}/src</directory>
                <includes>
                  <include>build/**/*.java</include>
                  <include>main/resources/protocol/core.xml</include>
                </includes>
                <outputDirectory>${project.build.directory}/generated-sources/protocol</outputDirectory>
                <mapper><type>merge</type><to>${codecs.package}/MessageTable.java</to></mapper>
              </fileSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>protocol</id>
            <?m2e execute onConfiguration?>
            <phase>generate-sources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${protocol.current}</skip>
              <executable>${java.home}/bin/java</executable>
              <workingDirectory>${project.basedir}</workingDirectory>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>src/build/java/dev/bourse/exchange/generator/ProtocolGenerator.java</argument>
                <argument>src/main/resources/protocol/core.xml</argument>
                <argument>target/generated-sources/protocol</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
