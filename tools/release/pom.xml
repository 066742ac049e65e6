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

  <artifactId>bourse-release</artifactId>
  <name>Bourse release</name>

  <properties>
    <release.command>-XX:+UseSerialGC -classpath %classpath dev.bourse.release.ReleaseApplication</release.command>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.cloud.tools</groupId>
      <artifactId>jib-core</artifactId>
      <version>${jib.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-platform</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.bourse</groupId>
      <artifactId>bourse-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <!-- Plugins of the same phase run in this order: the archive needs the notices, and the image the archive. -->
          <plugin>
            <artifactId>maven-assembly-plugin</artifactId>
            <version>${assembly-plugin.version}</version>
            <configuration>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <outputDirectory>${project.build.directory}/archive</outputDirectory>
            </configuration>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals><goal>single</goal></goals>
                <configuration>
                  <descriptors><descriptor>archive.xml</descriptor></descriptors>
                  <finalName>bourse-${project.version}</finalName>
                </configuration>
              </execution>
              <execution>
                <id>sandbox-archive</id>
                <phase>package</phase>
                <goals><goal>single</goal></goals>
                <configuration>
                  <descriptors><descriptor>sandbox-archive.xml</descriptor></descriptors>
                  <finalName>bourse-sandbox-${project.version}</finalName>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <workingDirectory>${project.basedir}/../..</workingDirectory>
            </configuration>
            <executions>
              <execution>
                <id>notices</id>
                <phase>prepare-package</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <commandlineArgs>${release.command} begin ${project.version}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>release</id>
                <phase>package</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <commandlineArgs>${release.command} complete ${project.version}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
