<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.bourse</groupId>
    <artifactId>bourse</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <!--
    Runs Error Prone and NullAway on the sources and tests of all modules at once. In each module, they would be loaded and
    compiled again, which takes twice the time. A library that only tests use must be named here, too.
  -->
  <artifactId>bourse-lint</artifactId>
  <packaging>pom</packaging>
  <name>Bourse lint</name>

  <properties>
    <error-prone.errors>-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false -Xep:MissingOverride:ERROR -Xep:JavaTimeDefaultTimeZone:ERROR</error-prone.errors>
    <!-- Advice that Bourse does not follow. -->
    <error-prone.ignored>-Xep:StringSplitter:OFF -Xep:NonApiType:OFF -Xep:ByteBufferBackingArray:OFF -Xep:EnumOrdinal:OFF -Xep:ThreadPriorityCheck:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:InlineMeSuggester:OFF -Xep:MissingSummary:OFF -Xep:AnnotateFormatMethod:OFF -Xep:TypeParameterUnusedInFormals:OFF -Xep:StatementSwitchToExpressionSwitch:OFF</error-prone.ignored>
  </properties>

  <dependencies>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-standalone</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-chaos</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-chaos-venues</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-bench</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-release</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.ta4j</groupId><artifactId>ta4j-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tictactec</groupId><artifactId>ta-lib</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-openapi</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>error-prone</id>
            <phase>package</phase>
            <goals><goal>testCompile</goal></goals>
            <configuration>
              <skip>false</skip>
              <compileSourceRoots><root>${maven.multiModuleProjectDirectory}</root></compileSourceRoots>
              <testIncludes><include>**/src/*/java/**/*.java</include></testIncludes>
              <testExcludes>
                <exclude>**/target/**</exclude>
                <exclude>**/node_modules/**</exclude>
              </testExcludes>
              <fork>true</fork>
              <proc>none</proc>
              <createMissingPackageInfoClass>false</createMissingPackageInfoClass>
              <compilerArgs combine.self="override">
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J-Xms1500m</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>--should-stop=ifNoError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Werror</arg>
                <arg>-Xplugin:ErrorProne ${error-prone.errors} ${error-prone.ignored}</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
