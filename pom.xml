<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.bourse</groupId>
  <artifactId>bourse</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Bourse</name>
  <description>An exchange and real-time market analysis platform</description>

  <modules>
    <module>build/style</module>
    <module>build/jars</module>
    <module>launcher</module>
    <module>shared/market</module>
    <module>shared/platform</module>
    <module>shared/servers/programs</module>
    <module>shared/servers</module>
    <module>shared/database</module>
    <module>shared/tables</module>
    <module>clients/java</module>
    <module>tools/chaos/venues</module>
    <module>verticles/data</module>
    <module>verticles/state</module>
    <module>verticles/classification</module>
    <module>webroot</module>
    <module>verticles/web</module>
    <module>verticles/exchange/core</module>
    <module>verticles/exchange/client</module>
    <module>verticles/exchange/node</module>
    <module>verticles/marketdata</module>
    <module>verticles/gateway</module>
    <module>verticles/fix</module>
    <module>verticles/reporting</module>
    <module>verticles/history</module>
    <module>tools/simulation</module>
    <module>verticles/standalone</module>
    <module>tools/cli</module>
    <module>tools/chaos</module>
    <module>tools/bench</module>
    <module>build/lint</module>
    <module>tools/checks</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <class-path.prefix/>

    <!-- libraries -->
    <vertx.version>5.2.3</vertx.version>
    <hazelcast.version>5.6.0</hazelcast.version>
    <micrometer.version>1.17.2</micrometer.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jspecify.version>1.0.0</jspecify.version>
    <slf4j.version>2.0.19</slf4j.version>
    <logback.version>1.6.8</logback.version>
    <aeron.version>1.51.0</aeron.version>
    <agrona.version>2.4.1</agrona.version>
    <sbe.version>1.38.1</sbe.version>
    <picocli.version>4.7.7</picocli.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <quickfixj.version>2.3.1</quickfixj.version>
    <!-- QuickFIX/J names 2.1.4, which has known vulnerabilities. It does not work with the TLS filter of 2.2. -->
    <mina.version>2.1.13</mina.version>
    <flyway.version>13.12.0</flyway.version>
    <postgresql.version>42.7.14</postgresql.version>
    <duckdb.version>2.0.0.1</duckdb.version>
    <arrow.version>19.0.0</arrow.version>
    <zstd.version>1.5.7-9</zstd.version>
    <onnxruntime.version>1.28.0</onnxruntime.version>
    <commons-compress.version>1.28.0</commons-compress.version>

    <!-- tests -->
    <junit.version>5.13.4</junit.version>
    <assertj.version>3.27.6</assertj.version>
    <jqwik.version>1.10.1</jqwik.version>
    <ta4j.version>0.18</ta4j.version>
    <ta-lib.version>0.4.0</ta-lib.version>
    <archunit.version>1.5.0</archunit.version>
    <kubernetes-client.version>8.0.0</kubernetes-client.version>
    <!-- The manifests' models are read by Jackson 3, which shares these annotations with Jackson 2. In the module checks only. -->
    <jackson3-annotations.version>2.22</jackson3-annotations.version>
    <jmh.version>1.37</jmh.version>
    <exchange-core.version>0.5.3</exchange-core.version>

    <!-- checks -->
    <errorprone.version>2.50.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <checkstyle.version>14.4.0</checkstyle.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <!-- plugins -->
    <compiler-plugin.version>3.15.0</compiler-plugin.version>
    <surefire.version>3.5.6</surefire.version>
    <jar-plugin.version>3.5.0</jar-plugin.version>
    <exec-plugin.version>3.6.4</exec-plugin.version>
    <resources-plugin.version>3.4.0</resources-plugin.version>
    <jacoco.version>0.8.15</jacoco.version>

    <!-- What the running system needs of the JDK's internals; the fat jars' manifests say the same. -->
    <jvm.opens>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.nio=ALL-UNNAMED --add-opens=java.base/java.util.zip=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED --add-opens=java.management/sun.management=ALL-UNNAMED --add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.opens>
    <!-- As JavaCommand.QUICK_START. Most tests end before the second compiler of the JVM would have paid off. -->
    <jvm.tests>-Xmx2g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn32m -XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:MetaspaceSize=200m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Djava.util.concurrent.ForkJoinPool.common.parallelism=2</jvm.tests>
    <!-- JVMs for the tests of a module. Modules that others wait for have more. -->
    <forkCount>1</forkCount>
    <!-- The tests of chaos and checks would wait for all others. So './bourse test' runs them with a second Maven. -->
    <last-tests.skip>false</last-tests.skip>
    <other-tests.skip>false</other-tests.skip>
    <skipTests>${other-tests.skip}</skipTests>
    <jacoco.line></jacoco.line>
    <!-- The class that a module's jar runs. Below verticles, build/jars makes a fat jar of such a module. -->
    <main.class></main.class>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-stack-depchain</artifactId>
        <version>${vertx.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-launcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-platform</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-platform</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-market</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-servers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-programs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-database</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-tables</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-data</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-state</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-classification</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-webroot</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-web</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-client</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-marketdata</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-fix</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-reporting</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-history</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-standalone</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-chaos</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-chaos-venues</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-bench</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-style</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-jars</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${hazelcast.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>${agrona.version}</version></dependency>
      <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-core</artifactId><version>${quickfixj.version}</version></dependency>
      <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fix44</artifactId><version>${quickfixj.version}</version></dependency>
      <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fix50sp2</artifactId><version>${quickfixj.version}</version></dependency>
      <dependency><groupId>org.quickfixj</groupId><artifactId>quickfixj-messages-fixt11</artifactId><version>${quickfixj.version}</version></dependency>
      <dependency><groupId>org.apache.mina</groupId><artifactId>mina-core</artifactId><version>${mina.version}</version></dependency>
      <dependency><groupId>uk.co.real-logic</groupId><artifactId>sbe-tool</artifactId><version>${sbe.version}</version></dependency>

      <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-database-postgresql</artifactId><version>${flyway.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId><version>${duckdb.version}</version></dependency>
      <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-format</artifactId><version>${arrow.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>com.microsoft.onnxruntime</groupId><artifactId>onnxruntime</artifactId><version>${onnxruntime.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>

      <dependency><groupId>com.palantir.javaformat</groupId><artifactId>palantir-java-format</artifactId><version>${palantir-java-format.version}</version></dependency>
      <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${checkstyle.version}</version></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.ta4j</groupId><artifactId>ta4j-core</artifactId><version>${ta4j.version}</version></dependency>
      <dependency><groupId>com.tictactec</groupId><artifactId>ta-lib</artifactId><version>${ta-lib.version}</version></dependency>
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId><version>${kubernetes-client.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>exchange.core2</groupId><artifactId>exchange-core</artifactId><version>${exchange-core.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-junit5</artifactId>
      <scope>test</scope>
      <!-- A module that knows no Vert.x does not get it through its tests. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${resources-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- One compiler for all modules, in the JVM of Maven. So Maven needs the JDK 25. Error Prone runs in build/lint. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>${compiler-plugin.version}</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-this-escape,-restricted,-classfile,-options,-requires-automatic,-path</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>${jar-plugin.version}</version>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
          <!-- For build/lint, './bourse test' needs the jars of tests although it skips their compilation. -->
          <skip>false</skip>
          <archive>
            <!--
              Each jar runs where it was built. Its class path names the jars of this machine; the fat jar has none. All jars
              name a library in the same way, because the JVM opens it once for each name.
            -->
            <manifest>
              <addClasspath>true</addClasspath>
              <classpathLayoutType>custom</classpathLayoutType>
              <customClasspathLayout>${class-path.prefix}$${artifact.file}</customClasspathLayout>
            </manifest>
            <manifestEntries>
              <Main-Class>dev.bourse.launcher.Launcher</Main-Class>
              <Bourse-Main-Class>${main.class}</Bourse-Main-Class>
              <Implementation-Title>${project.name}</Implementation-Title>
              <Implementation-Version>${project.version}</Implementation-Version>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              <Add-Exports>java.base/jdk.internal.ref</Add-Exports>
              <Add-Opens>java.base/java.lang java.base/java.nio java.base/java.util.zip java.base/sun.nio.ch java.management/sun.management jdk.management/com.sun.management.internal java.base/jdk.internal.misc</Add-Opens>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <argLine>@{jacoco.line} ${jvm.opens} ${jvm.tests}</argLine>
          <excludes>
            <exclude>**/*IT.java</exclude>
          </excludes>
          <trimStackTrace>false</trimStackTrace>
          <systemPropertyVariables>
            <bourse.root>${maven.multiModuleProjectDirectory}</bourse.root>
            <junit.jupiter.execution.timeout.default>10m</junit.jupiter.execution.timeout.default>
            <vertx.logger-delegate-factory-class-name>io.vertx.core.logging.SLF4JLogDelegateFactory</vertx.logger-delegate-factory-class-name>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>@{jacoco.line} ${jvm.opens} ${jvm.tests}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <systemPropertyVariables>
            <bourse.root>${maven.multiModuleProjectDirectory}</bourse.root>
            <!-- Ends a test that waits for ever, for example in Future.await(). -->
            <junit.jupiter.execution.timeout.default>10m</junit.jupiter.execution.timeout.default>
            <!-- Unit tests check cluster.xml. Each member of a test need not do it again. -->
            <hazelcast.config.schema.validation.enabled>false</hazelcast.config.schema.validation.enabled>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- './bourse test' with coverage. The report is in the module checks. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <configuration>
              <propertyName>jacoco.line</propertyName>
            </configuration>
            <executions>
              <execution>
                <id>agent</id>
                <goals><goal>prepare-agent</goal></goals>
                <configuration>
                  <includes><include>dev.bourse.*</include></includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      The short build of './bourse run': jars without fat jars, without tests and without checks of the code.
      It has folders of its own, so that the full build checks everything.
    -->
    <profile>
      <id>run</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/run</directory>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>false</showWarnings>
              <compilerArgs combine.self="override"/>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
