<?xml version="1.0" encoding="UTF-8"?>
<!-- The archive, and the same files as a folder for the image. All modes are named, so the builder's umask has no effect. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
    <format>dir</format>
  </formats>
  <files>
    <file><source>../../bourse</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></file>
    <file><source>../cli/target/bourse-cli.jar</source><outputDirectory>lib</outputDirectory><fileMode>0644</fileMode></file>
    <file><source>../../target/release/THIRD-PARTY-NOTICES.txt</source><fileMode>0644</fileMode></file>
    <file><source>archive/README.md</source><fileMode>0644</fileMode></file>
    <file><source>archive/bourse.service</source><fileMode>0644</fileMode></file>
  </files>
  <fileSets>
    <!-- Only the folders. Without an entry, they would get the umask of whoever unpacks the archive. -->
    <fileSet>
      <directory>notices</directory>
      <outputDirectory>.</outputDirectory>
      <excludes><exclude>*.txt</exclude></excludes>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>notices</directory>
      <outputDirectory>bin</outputDirectory>
      <excludes><exclude>*.txt</exclude></excludes>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>notices</directory>
      <outputDirectory>lib</outputDirectory>
      <excludes><exclude>*.txt</exclude></excludes>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- The manifest of the program looks for the libraries in the folder lib beside it. -->
    <fileSet>
      <directory>../cli/target/lib</directory>
      <outputDirectory>lib/lib</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>../cli/jvm</directory>
      <outputDirectory>jvm</outputDirectory>
      <excludes><exclude>bench*</exclude></excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>../..</directory>
      <outputDirectory/>
      <includes>
        <include>LICENSE</include>
        <include>CHANGELOG.md</include>
        <include>cluster.xml</include>
        <include>k8s/**</include>
        <include>docs/**</include>
        <!-- The pages to which the documents link, in the same places, and the folders above them. -->
        <include>ARCHITECTURE.md</include>
        <include>CONTRIBUTING.md</include>
        <include>SECURITY.md</include>
        <include>clients</include>
        <include>clients/*</include>
        <include>clients/*/README.md</include>
        <include>tools</include>
        <include>tools/*</include>
        <include>tools/*/README.md</include>
        <include>verticles</include>
        <include>verticles/*</include>
        <include>verticles/*/README.md</include>
      </includes>
      <excludes>
        <!-- The builder's passwords for the compose file. -->
        <exclude>**/.env</exclude>
        <exclude>docs/examples/**/start</exclude>
        <!-- What builds the site. -->
        <exclude>docs/.*/**</exclude>
        <exclude>docs/package*.json</exclude>
        <exclude>docs/node_modules/**</exclude>
        <exclude>docs/target/**</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>../../docs/examples</directory>
      <outputDirectory>docs/examples</outputDirectory>
      <includes><include>**/start</include></includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
