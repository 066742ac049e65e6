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
    <!-- Checks for libraries that Bourse does not use, such as Guava, Mockito and Android. They only take time. -->
    <error-prone.unused>-Xep:ASTHelpersSuggestions:OFF -Xep:AndroidInjectionBeforeSuper:OFF -Xep:AssistedInjectAndInjectOnSameConstructor:OFF -Xep:AsyncCallableReturnsNull:OFF -Xep:AsyncFunctionReturnsNull:OFF -Xep:AutoValueBoxedValues:OFF -Xep:AutoValueBuilderDefaultsInConstructor:OFF -Xep:AutoValueConstructorOrderChecker:OFF -Xep:AutoValueFinalMethods:OFF -Xep:AutoValueImmutableFields:OFF -Xep:AutoValueSubclassLeaked:OFF -Xep:AvoidValueSetter:OFF -Xep:BugPatternNaming:OFF -Xep:BundleDeserializationCast:OFF -Xep:CacheLoaderNull:OFF -Xep:ChainedAssertionLosesContext:OFF -Xep:CheckNotNullMultipleTimes:OFF -Xep:CloseableProvides:OFF -Xep:CompileTimeConstant:OFF -Xep:DaggerProvidesNull:OFF -Xep:DirectInvocationOnMock:OFF -Xep:DoNotMock:OFF -Xep:DoNotMockAutoValue:OFF -Xep:EmptySetMultibindingContributions:OFF -Xep:ExpensiveLenientFormatString:OFF -Xep:FloggerArgumentToString:OFF -Xep:FloggerFormatString:OFF -Xep:FloggerLogString:OFF -Xep:FloggerLogVarargs:OFF -Xep:FloggerPerWithoutRateLimit:OFF -Xep:FloggerSplitLogStatement:OFF -Xep:FloggerStringConcatenation:OFF -Xep:ForOverride:OFF -Xep:FragmentInjection:OFF -Xep:FragmentNotInstantiable:OFF -Xep:FutureTransformAsync:OFF -Xep:FuturesGetCheckedIllegalExceptionType:OFF -Xep:FuzzyEqualsShouldNotBeUsedInEqualsMethod:OFF -Xep:GuiceAssistedInjectScoping:OFF -Xep:GuiceAssistedParameters:OFF -Xep:GuiceInjectOnFinalField:OFF -Xep:GuiceNestedCombine:OFF -Xep:InjectInvalidTargetingOnScopingAnnotation:OFF -Xep:InjectMoreThanOneScopeAnnotationOnClass:OFF -Xep:InjectOnBugCheckers:OFF -Xep:InjectOnConstructorOfAbstractClass:OFF -Xep:InjectOnMemberAndConstructor:OFF -Xep:InjectScopeAnnotationOnInterfaceOrAbstractClass:OFF -Xep:InjectedConstructorAnnotations:OFF -Xep:InlineMeInliner:OFF -Xep:InlineMeValidator:OFF -Xep:IsLoggableTagLength:OFF -Xep:JUnit3FloatingPointComparisonWithoutDelta:OFF -Xep:JUnit3TestNotRun:OFF -Xep:JUnit4ClassAnnotationNonStatic:OFF -Xep:JUnit4ClassUsedInJUnit3:OFF -Xep:JUnit4EmptyMethods:OFF -Xep:JUnit4SetUpNotRun:OFF -Xep:JUnit4TearDownNotRun:OFF -Xep:JUnit4TestNotRun:OFF -Xep:JUnit4TestsNotRunWithinEnclosed:OFF -Xep:JUnitAmbiguousTestClass:OFF -Xep:JUnitParameterMethodNotFound:OFF -Xep:JavaxInjectOnAbstractMethod:OFF -Xep:JavaxInjectOnFinalField:OFF -Xep:JodaConstructors:OFF -Xep:JodaDateTimeConstants:OFF -Xep:JodaDurationWithMillis:OFF -Xep:JodaInstantWithMillis:OFF -Xep:JodaNewPeriod:OFF -Xep:JodaPlusMinusLong:OFF -Xep:JodaTimeConverterManager:OFF -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF -Xep:LenientFormatStringValidation:OFF -Xep:LiteByteStringUtf8:OFF -Xep:LiteEnumValueOf:OFF -Xep:LiteProtoToString:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:MisformattedTestData:OFF -Xep:MislabeledAndroidString:OFF -Xep:MisplacedScopeAnnotations:OFF -Xep:MissingRefasterAnnotation:OFF -Xep:MixedDescriptors:OFF -Xep:MockIllegalThrows:OFF -Xep:MockNotUsedInProduction:OFF -Xep:MockitoUsage:OFF -Xep:MoreThanOneInjectableConstructor:OFF -Xep:MultimapKeys:OFF -Xep:NonFinalCompileTimeConstant:OFF -Xep:OutlineNone:OFF -Xep:OverlappingQualifierAndScopeAnnotation:OFF -Xep:OverridesGuiceInjectableMethod:OFF -Xep:OverridesJavaxInjectableMethod:OFF -Xep:ParametersButNotParameterized:OFF -Xep:ParcelableCreator:OFF -Xep:PreconditionsCheckNotNullRepeated:OFF -Xep:PreconditionsInvalidPlaceholder:OFF -Xep:PreferInstanceofOverGetKind:OFF -Xep:PreferTestParameter:OFF -Xep:PrivateSecurityContractProtoAccess:OFF -Xep:ProtoBuilderReturnValueIgnored:OFF -Xep:ProtoDurationGetSecondsGetNano:OFF -Xep:ProtoStringFieldReferenceEquality:OFF -Xep:ProtoTimestampGetSecondsGetNano:OFF -Xep:ProtoTruthMixedDescriptors:OFF -Xep:ProtocolBufferOrdinal:OFF -Xep:ProvidesMethodOutsideOfModule:OFF -Xep:QualifierOrScopeOnInjectMethod:OFF -Xep:RectIntersectReturnValueIgnored:OFF -Xep:RedundantSetterCall:OFF -Xep:RestrictedApi:OFF -Xep:RobolectricShadowDirectlyOn:OFF -Xep:RuleNotRun:OFF -Xep:RxReturnValueIgnored:OFF -Xep:SetUnrecognized:OFF -Xep:StaticMockMember:OFF -Xep:SwigMemoryLeak:OFF -Xep:TestParametersNotInitialized:OFF -Xep:TheoryButNoTheories:OFF -Xep:ThrowIfUncheckedKnownChecked:OFF -Xep:ThrowIfUncheckedKnownUnchecked:OFF -Xep:TreeToString:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthConstantAsserts:OFF -Xep:TruthGetOrDefault:OFF -Xep:TruthIncompatibleType:OFF -Xep:TypeEquals:OFF -Xep:UnnecessaryCheckNotNull:OFF -Xep:UnnecessaryMethodInvocationMatcher:OFF -Xep:UnnecessaryQualifier:OFF -Xep:UseBinds:OFF -Xep:WakelockReleasedDangerously:OFF -Xep:WrongOneof:OFF</error-prone.unused>
  </properties>

  <dependencies>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-standalone</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-chaos</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-chaos-venues</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-bench</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-release</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.bourse</groupId><artifactId>bourse-testing</artifactId><scope>test</scope></dependency>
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
                <arg>-Xplugin:ErrorProne ${error-prone.errors} ${error-prone.ignored} ${error-prone.unused}</arg>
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
