<?xml version="1.0" encoding="UTF-8"?>
<!-- The sandbox's archive. It has the layout of archive.xml, so the same script starts it. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>sandbox</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <files>
    <file><source>../../bourse</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></file>
    <file>
      <source>../crashtest/target/bourse-crashtest-program.jar</source>
      <outputDirectory>lib</outputDirectory>
      <destName>bourse-cli.jar</destName>
      <fileMode>0644</fileMode>
    </file>
    <file><source>sandbox-archive/README.md</source><fileMode>0644</fileMode></file>
    <file><source>target/archive/THIRD-PARTY-NOTICES.txt</source><fileMode>0644</fileMode></file>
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
      <directory>../crashtest/target/lib</directory>
      <outputDirectory>lib/lib</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>../cli/jvm</directory>
      <outputDirectory>jvm</outputDirectory>
      <includes>
        <include>all.flags</include>
        <include>sandbox.flags</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>../..</directory>
      <outputDirectory/>
      <includes>
        <include>LICENSE</include>
        <include>CHANGELOG.md</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
