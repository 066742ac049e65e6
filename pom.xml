<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.bourse</groupId>
  <artifactId>bourse</artifactId>
  <version>0.4.0</version>
  <packaging>pom</packaging>
  <name>Bourse</name>
  <description>An exchange and real-time market analysis platform</description>
  <licenses>
    <license><name>Apache-2.0</name></license>
  </licenses>

  <modules>
    <module>shared/testing</module>
    <module>shared/market</module>
    <module>shared/platform</module>
    <module>shared/servers/programs</module>
    <module>shared/servers</module>
    <module>shared/database</module>
    <module>shared/files</module>
    <module>clients/java</module>
    <module>clients/junit</module>
    <module>tools/chaos/venues</module>
    <module>verticles/data</module>
    <module>verticles/state</module>
    <module>verticles/classification</module>
    <module>webroot</module>
    <module>verticles/web</module>
    <module>verticles/admin</module>
    <module>verticles/exchange/core</module>
    <module>verticles/exchange/client</module>
    <module>verticles/exchange/node</module>
    <module>verticles/exchange/marketdata</module>
    <module>verticles/exchange/gateway/model</module>
    <module>verticles/exchange/gateway</module>
    <module>verticles/exchange/fix</module>
    <module>verticles/sandbox/dialect</module>
    <module>verticles/sandbox/binance</module>
    <module>verticles/sandbox/alpaca</module>
    <module>verticles/exchange/reporting</module>
    <module>verticles/history</module>
    <module>verticles/sandbox/simulator</module>
    <module>tools/backtest</module>
    <module>verticles/standalone</module>
    <module>verticles/sandbox/server</module>
    <module>tools/crashtest</module>
    <module>tools/cli/develop</module>
    <module>tools/cli</module>
    <module>tools/chaos</module>
    <module>tools/bench</module>
    <module>tools/release</module>
    <module>tools/checks</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <javac.warnings>-Werror</javac.warnings>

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
    <msgpack.version>0.9.12</msgpack.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <zxcvbn.version>1.9.0</zxcvbn.version>
    <quickfixj.version>2.3.1</quickfixj.version>
    <!-- QuickFIX/J names 2.1.4, which has known vulnerabilities. It does not work with the TLS filter of 2.2. -->
    <mina.version>2.1.13</mina.version>
    <flyway.version>13.12.0</flyway.version>
    <postgresql.version>42.7.14</postgresql.version>
    <duckdb.version>2.0.0.1</duckdb.version>
    <arrow.version>19.0.0</arrow.version>
    <zstd.version>1.5.7-9</zstd.version>
    <xz.version>1.12</xz.version>
    <onnxruntime.version>1.28.0</onnxruntime.version>
    <commons-compress.version>1.28.0</commons-compress.version>

    <!-- tests -->
    <junit.version>5.13.4</junit.version>
    <assertj.version>3.27.6</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <jqwik.version>1.10.1</jqwik.version>
    <ta4j.version>0.18</ta4j.version>
    <ta-lib.version>0.4.0</ta-lib.version>
    <archunit.version>1.5.0</archunit.version>
    <kubernetes-client.version>8.0.0</kubernetes-client.version>
    <!-- The manifests' models are read by Jackson 3, which shares these annotations with Jackson 2. In the module checks only. -->
    <jackson3-annotations.version>2.22</jackson3-annotations.version>
    <exchange-core.version>0.5.3</exchange-core.version>
    <jeromq.version>0.6.0</jeromq.version>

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
    <dependency-plugin.version>3.8.1</dependency-plugin.version>
    <build-helper-plugin.version>3.6.1</build-helper-plugin.version>
    <shade-plugin.version>3.6.2</shade-plugin.version>
    <enforcer-plugin.version>3.7.0</enforcer-plugin.version>
    <spotless-plugin.version>3.11.0</spotless-plugin.version>
    <checkstyle-plugin.version>3.6.0</checkstyle-plugin.version>
    <assembly-plugin.version>3.8.0</assembly-plugin.version>
    <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>
    <jib.version>0.28.1</jib.version>
    <jacoco.version>0.8.15</jacoco.version>

    <!-- What the running system needs of the JDK's internals; the fat jars' manifests say the same. -->
    <jvm.opens>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/java.nio=ALL-UNNAMED --add-opens=java.base/java.util.zip=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED --add-opens=java.management/sun.management=ALL-UNNAMED --add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.opens>
    <!--
      The flags of a JVM with tests, for './bourse test' and for Maven. They begin as JavaCommand.QUICK_START does. The
      timeout interrupts a test that waits for ever, and a test that JUnit cannot run is a failure. One test checks
      cluster.xml, so each member need not. jqwik must not remember the failures of earlier runs.
    -->
    <jvm.tests>-ea -Xmx2g -XX:+UseSerialGC -Xmn32m -XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:MetaspaceSize=200m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Djava.util.concurrent.ForkJoinPool.common.parallelism=2 -Djunit.jupiter.execution.timeout.default=10m -Djunit.jupiter.execution.timeout.threaddump.enabled=true -Djunit.platform.discovery.issue.severity.critical=WARNING -Dhazelcast.config.schema.validation.enabled=false -Djqwik.database= -Djqwik.reporting.onlyfailures=true -Dvertx.logger-delegate-factory-class-name=io.vertx.core.logging.SLF4JLogDelegateFactory</jvm.tests>
    <!-- Most tests end before the second compiler of the JVM would have paid off. -->
    <jvm.compilers>-XX:TieredStopAtLevel=1</jvm.compilers>
    <!-- Only './bourse test' runs the long tests, when asked for all tests or for a class by name. -->
    <excludedGroups>long</excludedGroups>
    <!-- The number of JVMs among which the test classes of a module are divided. -->
    <forkCount>1</forkCount>
    <!-- The class that a module's jar runs. -->
    <main.class></main.class>
    <!-- Whether the jar finds its libraries in the folder lib beside it, into which the dependency plugin copies them. -->
    <runs-in-place>false</runs-in-place>
    <!-- The fat jars take a minute, so the script skips them unless a command needs them. -->
    <fat-jars.skip>false</fat-jars.skip>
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
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-platform</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-platform</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-testing</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-market</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-develop</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-programs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-servers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-database</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-files</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-backtest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-data</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-state</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-classification</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-webroot</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-web</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-core</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-client</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-exchange-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-marketdata</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-gateway-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-fix</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-reporting</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-history</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-standalone</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-dialect</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-binance</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-alpaca</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-sandbox</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-crashtest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-chaos</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-chaos-venues</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-bench</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.bourse</groupId><artifactId>bourse-release</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${hazelcast.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.msgpack</groupId><artifactId>msgpack-core</artifactId><version>${msgpack.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>${aeron.version}</version></dependency>
      <dependency><groupId>com.nulab-inc</groupId><artifactId>zxcvbn</artifactId><version>${zxcvbn.version}</version></dependency>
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
      <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-vector</artifactId><version>${arrow.version}</version></dependency>
      <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-memory-unsafe</artifactId><version>${arrow.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>${xz.version}</version></dependency>
      <dependency><groupId>com.microsoft.onnxruntime</groupId><artifactId>onnxruntime</artifactId><version>${onnxruntime.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>


      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.ta4j</groupId><artifactId>ta4j-core</artifactId><version>${ta4j.version}</version></dependency>
      <dependency><groupId>com.tictactec</groupId><artifactId>ta-lib</artifactId><version>${ta-lib.version}</version></dependency>
      <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId><version>${kubernetes-client.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>exchange.core2</groupId><artifactId>exchange-core</artifactId><version>${exchange-core.version}</version></dependency>
      <dependency><groupId>org.zeromq</groupId><artifactId>jeromq</artifactId><version>${jeromq.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-junit5</artifactId>
      <scope>test</scope>
      <!-- A module that knows no Vert.x does not get it through its tests. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>package</defaultGoal>
    <pluginManagement>
      <plugins>
        <!-- The fat jar of a group: bourse-NAME-VERSION-fat.jar. -->
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>${shade-plugin.version}</version>
          <executions>
            <execution>
              <id>fat-jar</id>
              <goals><goal>shade</goal></goals>
              <configuration>
                <skip>${fat-jars.skip}</skip>
                <shadedArtifactAttached>true</shadedArtifactAttached>
                <shadedClassifierName>fat</shadedClassifierName>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <filters>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <!-- What describes a single jar. -->
                      <exclude>META-INF/INDEX.LIST</exclude>
                      <exclude>META-INF/*.SF</exclude>
                      <exclude>META-INF/*.DSA</exclude>
                      <exclude>META-INF/*.RSA</exclude>
                      <exclude>**/module-info.class</exclude>
                      <!-- 210 MB of libraries for other systems than Linux. -->
                      <exclude>ai/onnxruntime/native/osx-*/**</exclude>
                      <exclude>*.so_macos_*</exclude>
                      <exclude>*.so_windows_*</exclude>
                      <exclude>**/*.dll</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <manifestEntries><Multi-Release>true</Multi-Release></manifestEntries>
                  </transformer>
                </transformers>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <!-- A copy, so that the build works for users who cannot read the Maven repository of the one who made it. -->
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${dependency-plugin.version}</version>
          <executions>
            <execution>
              <id>libraries</id>
              <phase>package</phase>
              <goals><goal>copy-dependencies</goal></goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
                <silent>true</silent>
              </configuration>
            </execution>
          </executions>
        </plugin>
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
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer-plugin.version}</version>
        <executions>
          <execution>
            <id>requirements</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Bourse needs JDK 25 or newer, but Maven runs on ${java.version}. Set JAVA_HOME, or use ./bourse, which finds or installs a JDK.</message>
                </requireJavaVersion>
                <requireMavenVersion><version>[3.8,)</version></requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- One compiler for all modules, in the JVM of Maven. Error Prone runs in tools/checks/lint. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>${compiler-plugin.version}</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-this-escape,-restricted,-classfile,-options,-requires-automatic,-path</arg>
            <arg>${javac.warnings}</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>${jar-plugin.version}</version>
        <configuration>
          <!-- Maven looks for the jars of tests even in a build that skips their compilation. -->
          <skip>false</skip>
          <archive>
            <manifest>
              <addClasspath>${runs-in-place}</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
            </manifest>
            <manifestEntries>
              <Main-Class>${main.class}</Main-Class>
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
          <!-- No class named *Test may start a process. ChildProcess asserts it. -->
          <argLine>${jvm.opens} ${jvm.tests} ${jvm.compilers} -Dbourse.unit-test=true</argLine>
          <excludes>
            <exclude>**/*IT.java</exclude>
            <exclude>**/*$*</exclude>
          </excludes>
          <trimStackTrace>false</trimStackTrace>
          <systemPropertyVariables>
            <bourse.root>${maven.multiModuleProjectDirectory}</bourse.root>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${jvm.opens} ${jvm.tests} ${jvm.compilers}</argLine>
          <trimStackTrace>false</trimStackTrace>
          <systemPropertyVariables>
            <bourse.root>${maven.multiModuleProjectDirectory}</bourse.root>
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
    <!-- A newer compiler can have new warnings, which must not fail a user's build. -->
    <profile>
      <id>newer-jdk</id>
      <activation><jdk>[26,)</jdk></activation>
      <properties><javac.warnings>-nowarn</javac.warnings></properties>
    </profile>
    <!-- Every module with tests gets jqwik with fixed seeds. In a profile, because shared/testing cannot depend on itself. -->
    <profile>
      <id>tests</id>
      <activation>
        <file><exists>${basedir}/src/test/java</exists></file>
      </activation>
      <dependencies>
        <dependency><groupId>dev.bourse</groupId><artifactId>bourse-testing</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!--
      Generates the codecs of a module's SBE schemas. The module names them in codecs.schemas, and the folder of one's
      package in codecs.package. Unchanged schemas are skipped, or each build would compile all that depends on them.
    -->
    <profile>
      <id>codecs</id>
      <activation>
        <file><exists>${basedir}/src/main/resources/protocol</exists></file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>${build-helper-plugin.version}</version>
            <executions>
              <execution>
                <id>codecs</id>
                <phase>initialize</phase>
                <goals><goal>add-source</goal><goal>uptodate-property</goal></goals>
                <configuration>
                  <sources><source>${project.build.directory}/generated-sources/sbe</source></sources>
                  <name>codecs.current</name>
                  <value>true</value>
                  <else>false</else>
                  <fileSet>
                    <directory>${project.basedir}/src/main/resources/protocol</directory>
                    <outputDirectory>${project.build.directory}/generated-sources/sbe</outputDirectory>
                    <mapper><type>merge</type><to>${codecs.package}/MessageHeaderEncoder.java</to></mapper>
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
                <id>codecs</id>
                <?m2e execute onConfiguration?>
                <phase>generate-sources</phase>
                <!-- In its own JVM, because the tool reads system properties and modules are built at the same time. -->
                <goals><goal>exec</goal></goals>
                <configuration>
                  <skip>${codecs.current}</skip>
                  <executable>${java.home}/bin/java</executable>
                  <workingDirectory>${project.basedir}/src/main/resources/protocol</workingDirectory>
                  <includePluginDependencies>true</includePluginDependencies>
                  <commandlineArgs>-XX:TieredStopAtLevel=1 -Dsbe.output.dir=../../../../target/generated-sources/sbe -Dsbe.java.generate.interfaces=true -Dsbe.validation.stop.on.error=true -Dsbe.validation.warnings.fatal=true -classpath %classpath uk.co.real_logic.sbe.SbeTool ${codecs.schemas}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
            <dependencies>
              <dependency>
                <groupId>uk.co.real-logic</groupId>
                <artifactId>sbe-tool</artifactId>
                <version>${sbe.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- './bourse test' with coverage finds the agent among the libraries. The report is in the module checks. -->
    <profile>
      <id>coverage</id>
      <dependencies>
        <dependency>
          <groupId>org.jacoco</groupId>
          <artifactId>org.jacoco.agent</artifactId>
          <version>${jacoco.version}</version>
          <classifier>runtime</classifier>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- The checks of the sources of all modules: format, Checkstyle, Error Prone and NullAway. -->
    <profile>
      <id>lint</id>
      <modules>
        <module>tools/checks/lint</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>${spotless-plugin.version}</version>
            <inherited>false</inherited>
            <configuration>
              <java>
                <includes><include>**/src/*/java/**/*.java</include></includes>
                <excludes>
                  <exclude>**/target/**</exclude>
                  <exclude>**/node_modules/**</exclude>
                </excludes>
                <palantirJavaFormat>
                  <version>${palantir-java-format.version}</version>
                  <formatJavadoc>true</formatJavadoc>
                </palantirJavaFormat>
              </java>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-checkstyle-plugin</artifactId>
            <version>${checkstyle-plugin.version}</version>
            <inherited>false</inherited>
            <configuration>
              <configLocation>tools/checks/lint/checkstyle.xml</configLocation>
              <sourceDirectories><sourceDirectory>${project.basedir}</sourceDirectory></sourceDirectories>
              <includes>**/src/*/java/**/*.java</includes>
              <excludes>**/target/**,**/node_modules/**</excludes>
              <includeResources>false</includeResources>
              <includeTestResources>false</includeTestResources>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
            <dependencies>
              <dependency>
                <groupId>com.puppycrawl.tools</groupId>
                <artifactId>checkstyle</artifactId>
                <version>${checkstyle.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
