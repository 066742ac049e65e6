<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Rules that neither the formatter nor Error Prone checks. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>
  <property name="fileExtensions" value="java"/>
  <!-- A file that cannot be read as Java is a finding like others. -->
  <property name="haltOnException" value="false"/>

  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile">
    <property name="lineSeparator" value="lf"/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="TrailingBlank"/>
    <property name="format" value="\s+$"/>
    <property name="message" value="The line ends with blanks."/>
  </module>
  <module name="LineLength">
    <property name="max" value="120"/>
    <property name="ignorePattern" value="^(import|package) |https?://"/>
  </module>
  <module name="JavadocPackage"/>
  <module name="RegexpOnFilename">
    <property name="id" value="VagueFileName"/>
    <property name="fileNamePattern" value="(Utils?|Common|Helpers?|Manager|Impl|Misc)\.java$"/>
    <message key="regexp.filename.match" value="The file name is too vague. Name what the type is or does."/>
  </module>
  <!-- The common terms are failover, service, connections, evaluate, attach, pause, quorum and members. -->
  <module name="RegexpOnFilename">
    <property name="id" value="UncommonFileName"/>
    <property name="fileNamePattern"
      value="^(Sending|Waiting)\.java$|(Takeover|Thaw|Desk|Visitors|Judge|Knock|Wakefulness|Majority|Roster|Door|Healer).*\.java$"/>
    <message key="regexp.filename.match" value="The file name is not a common term. Use one such as failover, service, pause, quorum or members."/>
  </module>
  <module name="RegexpOnFilename">
    <property name="id" value="VaguePackageName"/>
    <property name="folderPattern" value="[\\/](utils?|common|helpers?|managers?|impl|misc)([\\/]|$)"/>
    <message key="regexp.filepath.match" value="The folder name is too vague. Name the concept that it contains."/>
  </module>

  <module name="TreeWalker">
    <module name="AvoidStarImport"/>
    <module name="TodoComment">
      <property name="format" value="\b(TODO|FIXME|XXX)\b"/>
    </module>
    <module name="TypeName">
      <property name="format" value="^(?!.*(Utils?|Common|Helpers?|Manager|Impl|Misc)$)[A-Z][A-Za-z0-9]*$"/>
    </module>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
    </module>
    <module name="MissingJavadocMethod">
      <property name="scope" value="public"/>
      <property name="allowMissingPropertyJavadoc" value="true"/>
      <property name="allowedAnnotations" value="Override"/>
      <property name="tokens" value="METHOD_DEF, ANNOTATION_FIELD_DEF"/>
    </module>
    <!-- A method with only a return statement needs no Javadoc. An interface's method has no body and needs it. -->
    <module name="SuppressionXpathSingleFilter">
      <property name="checks" value="MissingJavadocMethod"/>
      <property name="query" value="//METHOD_DEF[./SLIST/*[1][self::LITERAL_RETURN]]"/>
    </module>
    <module name="MethodLength">
      <property name="max" value="50"/>
      <property name="countEmpty" value="false"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="8"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
    <module name="NeedBraces"/>
    <module name="EmptyCatchBlock">
      <property name="exceptionVariableName" value="expected|ignored"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="id" value="SystemOut"/>
      <property name="format" value="System\.(out|err)\b|\.printStackTrace\(\)"/>
      <property name="message" value="Only command line classes may print. Use a logger or return the text."/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="id" value="Sleep"/>
      <property name="format" value="\bThread\.sleep\(|\bTimeUnit\.[A-Z]+\.sleep\(|\bLockSupport\.parkNanos\("/>
      <property name="message" value="Do not sleep. Wait for the event, or use a timer or a virtual clock."/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="id" value="TimedAssertion"/>
      <property name="format" value="\bassertTimeout(Preemptively)?\("/>
      <property name="message" value="Do not assert durations in tests."/>
      <property name="ignoreComments" value="true"/>
    </module>
    <module name="Regexp">
      <property name="id" value="NullMarked"/>
      <property name="format" value="@NullMarked"/>
      <property name="message" value="package-info.java lacks @NullMarked."/>
    </module>
  </module>

  <!-- Exceptions from the rules. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="NullMarked"/>
    <property name="files" value="^(?!.*[\\/]src[\\/]main[\\/].*package-info\.java$).*$"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="checks" value="MissingJavadocType|MissingJavadocMethod|JavadocPackage"/>
    <property name="files" value="[\\/]src[\\/]test[\\/]"/>
  </module>
  <!-- Command line classes may print: applications, tools, commands, the command line and all benchmarks. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="SystemOut"/>
    <property name="files" value="(Application|Tool|Command)\.java$|[\\/]tools[\\/](bench|cli)[\\/]"/>
  </module>
  <!-- The exchange core and the measured engines of the benchmark create as few objects as possible. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="ParameterNumber"/>
    <property name="files" value="[\\/]exchange[\\/]core[\\/]|[\\/]bench[\\/]peer[\\/]"/>
  </module>
  <!-- Each of these methods writes the output of its name, which the schema describes. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="MissingJavadocMethod"/>
    <property name="files" value="[\\/]exchange[\\/]core[\\/]output[\\/]"/>
  </module>
  <!-- Its switch has one line for each command. In several parts, the compiler could not find a missing one. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value="MethodLength"/>
    <property name="files" value="[\\/]command[\\/]CommandReader\.java$"/>
  </module>
  <!-- It waits for an event, and the time is only the limit. -->
  <module name="SuppressionSingleFilter">
    <property name="id" value="Sleep"/>
    <property name="files" value="[\\/]wake[\\/]Sleeper\.java$"/>
  </module>
  <!-- Classes that violate a rule on purpose, to test the rules. -->
  <module name="SuppressionSingleFilter">
    <property name="checks" value=".*"/>
    <property name="files" value="[\\/]checks[\\/]src[\\/]test[\\/].*[\\/]violation[\\/]"/>
  </module>
</module>
