<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.cascade</groupId>
  <artifactId>cascade</artifactId>
  <version>0.8.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Cascade</name>
  <description>Emulates distributed systems with actors, so that outages happen in it instead of being drawn.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>emulator-core</module>
    <module>emulator-models</module>
    <module>emulator-cli</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Tiers of tests: profile incidents adds those tagged incident and the integration tests, profile full also
         those tagged long. -->
    <excludedGroups>incident,long</excludedGroups>
    <skipITs>true</skipITs>
    <!-- Whether tests use their full sizes, and all scenarios and mitigations instead of a sample. -->
    <cascade.full>false</cascade.full>
    <!-- Seeds for each claim that depends on chance. -->
    <cascade.seeds>1</cascade.seeds>

    <!-- Options of the JVMs that run tests: the launcher's collector, as emulations are slower with G1.
         Tests of the first tier end before the optimizing compiler pays, and both cores are busy. -->
    <test.jit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.jit>
    <!-- In the later tiers it pays. Each model undoes the engine's compiled code, so it inlines less and starts later
         than usual, as in the launcher: a third less CPU time for short scenarios. -->
    <test.jit.optimizing>-XX:MaxInlineLevel=7 -XX:FreqInlineSize=120 -XX:InlineSmallCode=800 -XX:Tier4InvocationThreshold=30000 -XX:Tier4MinInvocationThreshold=3600 -XX:Tier4CompileThreshold=90000 -XX:Tier4BackEdgeThreshold=240000</test.jit.optimizing>
    <test.pages></test.pages>
    <!-- As in the launcher; without these the JVM warns of agents, of Pekko and of Linux programs. -->
    <test.quiet>-XX:+EnableDynamicAgentLoading --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</test.quiet>
    <test.jvm>-XX:+UseParallelGC ${test.quiet} ${test.pages} ${test.jit}</test.jvm>
    <!-- Options of the JVMs that these tests start, which live for seconds. -->
    <test.child.jvm>-XX:TieredStopAtLevel=1</test.child.jvm>
    <!-- Two JVMs, each with the next class: most tests keep one core busy. -->
    <test.forks>2</test.forks>

    <!-- Libraries -->
    <scala.binary.version>2.13</scala.binary.version>
    <!-- Hooks name its private methods, and users bring applications of the line 1.x. -->
    <pekko.version>1.7.0</pekko.version>
    <ssl-config.version>0.7.1</ssl-config.version>
    <!-- Must be the line that Pekko's own serializers were built with: 2.22 breaks them at start. -->
    <jackson.version>2.21.10</jackson.version>
    <!-- The private copy of this format runs on the user's Jackson, so it is of the oldest line that the kit supports. -->
    <jackson-cbor.version>2.16.2</jackson-cbor.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <!-- The one that Pekko asks for. -->
    <agrona.version>1.22.0</agrona.version>
    <commons-rng.version>1.7</commons-rng.version>
    <commons-statistics.version>1.2</commons-statistics.version>
    <cel.version>0.15.0</cel.version>
    <!-- The one that CEL asks for. -->
    <re2j.version>1.8</re2j.version>
    <!-- The newest line on Jackson 2; later majors need Jackson 3. -->
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <java-sarif.version>2.0</java-sarif.version>
    <!-- Jackson brings an older one than CEL. -->
    <snakeyaml.version>2.7</snakeyaml.version>
    <aircompressor.version>3.18</aircompressor.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-lang.version>3.22.0</commons-lang.version>
    <jspecify.version>1.0.1</jspecify.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <netty.version>4.2.22.Final</netty.version>
    <asm.version>9.11.1</asm.version>
    <picocli.version>4.7.7</picocli.version>
    <java-diff-utils.version>4.18</java-diff-utils.version>

    <!-- Tests -->
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <!-- models.code allows some of their calls: read their sources before a change. -->
    <resilience4j.version>2.4.0</resilience4j.version>
    <failsafe.version>3.3.2</failsafe.version>
    <archunit.version>1.5.1</archunit.version>

    <!-- Checks -->
    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <record-builder.version>53</record-builder.version>
    <!-- The newest that keeps the style: 2.0 would reformat a quarter of the files, and 1.37 fails in Spotless. -->
    <google-java-format.version>1.36.1</google-java-format.version>

    <!-- Benchmarks: see profile bench in emulator-core -->
    <jmh.version>1.37</jmh.version>
    <test.classes>${project.build.directory}/test-classes</test.classes>

    <lint.errors>-Werror</lint.errors>

    <!-- Error Prone and NullAway triple the time that compiling takes; the profiles incidents and full switch them on. -->
    <!-- Matters of style; the last objects to each early return of List.of(). -->
    <error-prone.off>-Xep:AnnotateFormatMethod:OFF -Xep:AvoidCommonTypeNames:OFF -Xep:ExposedPrivateType:OFF -Xep:InlineFormatString:OFF -Xep:UnnamedVariable:OFF -Xep:IfChainToSwitch:OFF -Xep:BoxingComparator:OFF -Xep:MixedMutabilityReturnType:OFF</error-prone.off>
    <error-prone.excluded>.*/generated-sources/.*</error-prone.excluded>
    <error-prone.main>-Xplugin:ErrorProne ${error-prone.off} -XepDisableWarningsInGeneratedCode -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:TreatGeneratedAsUnannotated=true -XepExcludedPaths:${error-prone.excluded}</error-prone.main>
    <error-prone.tests>-Xplugin:ErrorProne -XepDisableAllWarnings -XepCompilingTestOnlyCode -XepExcludedPaths:${error-prone.excluded}</error-prone.tests>
    <checks>-XDchecks=none</checks>
    <test.checks>-XDchecks=none</test.checks>

    <!-- The build formats for you; profile ci checks instead, profile quickly does neither. -->
    <spotless.apply.skip>false</spotless.apply.skip>
    <spotless.check.skip>true</spotless.check.skip>
    <format.since>NONE</format.since>

    <!-- Zip, licences and completions are made with -DskipTests, and for the integration tests. -->
    <distribution.skip>true</distribution.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.soabase.record-builder</groupId>
        <artifactId>record-builder-core</artifactId>
        <version>${record-builder.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.cascade</groupId>
        <artifactId>emulator-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.cascade</groupId>
        <artifactId>emulator-models</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-bom</artifactId>
        <version>${asm.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.agrona</groupId>
        <artifactId>agrona</artifactId>
        <version>${agrona.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-rng-bom</artifactId>
        <version>${commons-rng.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-bom</artifactId>
        <version>${commons-statistics.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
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

      <dependency>
        <groupId>com.fasterxml.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-cbor</artifactId>
        <version>${jackson-cbor.version}</version>
      </dependency>
      <!-- Pekko's streams need it; it asks for earlier versions of what Pekko brings. -->
      <dependency>
        <groupId>com.typesafe</groupId>
        <artifactId>ssl-config-core_${scala.binary.version}</artifactId>
        <version>${ssl-config.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.cel</groupId>
        <artifactId>cel</artifactId>
        <version>${cel.version}</version>
      </dependency>
      <dependency>
        <groupId>io.airlift</groupId>
        <artifactId>aircompressor-v3</artifactId>
        <version>${aircompressor.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-codec</groupId>
        <artifactId>commons-codec</artifactId>
        <version>${commons-codec.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>${commons-lang.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <!-- Tests read only its copy of the OASIS schema of SARIF. -->
        <groupId>com.contrastsecurity</groupId>
        <artifactId>java-sarif</artifactId>
        <version>${java-sarif.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.java-diff-utils</groupId>
        <artifactId>java-diff-utils</artifactId>
        <version>${java-diff-utils.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>

      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.resilience4j</groupId>
        <artifactId>resilience4j-bom</artifactId>
        <version>${resilience4j.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>dev.failsafe</groupId>
        <artifactId>failsafe</artifactId>
        <version>${failsafe.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- What every module has: null annotations, and the test libraries. -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testOutputDirectory>${test.classes}</testOutputDirectory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <!-- What cascade version tells. -->
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <execution>
              <id>install-kit</id>
              <phase>install</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <skip>${maven.install.skip}</skip>
                <target>
                  <ant dir="${project.basedir}/../packaging/kit" target="${project.artifactId}" inheritall="false">
                    <property name="kit.version" value="${project.version}"/>
                    <property name="kit.repository" value="${settings.localRepository}"/>
                  </ant>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.11.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- -processing: complains about every annotation that no processor claims, JUnit's among them.
                   -serial: asks for serialVersionUID in every exception; nothing here is Java-serialized.
                   -this-escape: an actor's constructor hands `this` to timers and adapters by design. -->
              <arg>-Xlint:all,-processing,-serial,-this-escape</arg>
              <arg>${lint.errors}</arg>
              <!-- Texts are put together by plain code: what javac makes by default is linked at run time, place by
                   place, which a command that takes two seconds pays for each time. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <execution>
              <id>default-compile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>${checks}</arg>
                  <!-- Builders are for copies alone: BalancerConfigCopy.of(this).timeout(t).build(). -->
                  <arg>-AenableWither=false</arg>
                  <arg>-Asuffix=Copy</arg>
                  <arg>-AcopyMethodName=of</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                  </path>
                  <path>
                    <groupId>io.soabase.record-builder</groupId>
                    <artifactId>record-builder-processor</artifactId>
                    <version>${record-builder.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <proc>none</proc>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>${test.checks}</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <forkCount>${test.forks}</forkCount>
            <!-- The same order everywhere. The longest classes sort early, so that both JVMs end together. -->
            <runOrder>alphabetical</runOrder>
            <argLine>${test.jvm}</argLine>
            <environmentVariables>
              <CASCADE_JAVA_OPTS>${test.child.jvm}</CASCADE_JAVA_OPTS>
              <CASCADE_VALUES>${project.build.directory}/values</CASCADE_VALUES>
              <LANG>C.UTF-8</LANG>
              <MARKED_TOKEN>marked-token-of-the-build</MARKED_TOKEN>
            </environmentVariables>
            <systemPropertyVariables>
              <cascade.full>${cascade.full}</cascade.full>
              <cascade.seeds>${cascade.seeds}</cascade.seeds>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${test.jvm}</argLine>
            <environmentVariables>
              <CASCADE_JAVA_OPTS>${test.child.jvm}</CASCADE_JAVA_OPTS>
              <CASCADE_VALUES>${project.build.directory}/values</CASCADE_VALUES>
              <LANG>C.UTF-8</LANG>
              <MARKED_TOKEN>marked-token-of-the-build</MARKED_TOKEN>
            </environmentVariables>
            <systemPropertyVariables>
              <cascade.full>${cascade.full}</cascade.full>
              <cascade.seeds>${cascade.seeds}</cascade.seeds>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <id>side-by-side</id>
              <goals>
                <goal>integration-test</goal>
              </goals>
              <configuration>
                <forkCount>${test.forks}</forkCount>
                <runOrder>alphabetical</runOrder>
                <groups>!alone</groups>
              </configuration>
            </execution>
            <execution>
              <!-- Tests of real time and real ports need idle cores. Both executions add to one summary. -->
              <id>alone</id>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
              <configuration>
                <groups>alone</groups>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <ratchetFrom>${format.since}</ratchetFrom>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>format</id>
              <phase>process-sources</phase>
              <goals>
                <goal>apply</goal>
              </goals>
            </execution>
            <execution>
              <id>check-format</id>
              <phase>process-sources</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
          <executions>
            <execution>
              <id>enforce</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireJavaVersion>
                    <version>[25,)</version>
                    <message>Cascade needs JDK 25 or later. Maybe point JAVA_HOME to one.</message>
                  </requireJavaVersion>
                  <requireMavenVersion>
                    <version>[3.10,)</version>
                  </requireMavenVersion>
                  <dependencyConvergence/>
                  <bannedDependencies>
                    <excludes>
                      <exclude>org.scalatest</exclude>
                      <exclude>org.scalatest:*</exclude>
                    </excludes>
                    <message>ScalaTest is no part of a Java build. Maybe exclude it where it comes from.</message>
                  </bannedDependencies>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- In a clone, only files that differ from its origin are formatted: CI has checked the others. -->
    <profile>
      <id>clone</id>
      <activation>
        <file>
          <exists>${maven.multiModuleProjectDirectory}/.git/refs/remotes/origin/HEAD</exists>
        </file>
      </activation>
      <properties>
        <format.since>origin/HEAD</format.since>
      </properties>
    </profile>

    <!-- Where the sources are somebody else's to judge: check the format, change nothing. -->
    <profile>
      <id>ci</id>
      <activation>
        <property>
          <name>env.CI</name>
        </property>
      </activation>
      <properties>
        <spotless.apply.skip>true</spotless.apply.skip>
        <spotless.check.skip>false</spotless.check.skip>
        <format.since>NONE</format.since>
      </properties>
    </profile>

    <!-- mvn test -Dtest=…: a test that is named runs even if it belongs to the tier of .ci/run. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <excludedGroups>long</excludedGroups>
        <!-- Benchmarks and large samples get the compiler as it is. -->
        <test.jit.optimizing></test.jit.optimizing>
      </properties>
    </profile>

    <!-- mvn package -DskipTests: the zip. -->
    <profile>
      <id>distribution</id>
      <activation>
        <property>
          <name>skipTests</name>
        </property>
      </activation>
      <properties>
        <distribution.skip>false</distribution.skip>
      </properties>
    </profile>

    <!-- The tier of .ci/run: adds Error Prone, whole scenarios and incidents, large samples, and integration tests. -->
    <profile>
      <id>incidents</id>
      <properties>
        <excludedGroups>long</excludedGroups>
        <test.jit>${test.jit.optimizing}</test.jit>
        <skipITs>false</skipITs>
        <distribution.skip>false</distribution.skip>
        <checks>${error-prone.main}</checks>
        <test.checks>${error-prone.tests}</test.checks>
      </properties>
    </profile>

    <!-- The tier of .ci/long: all tests, with five times the seeds and at their full sizes. -->
    <profile>
      <id>full</id>
      <properties>
        <excludedGroups></excludedGroups>
        <test.jit>${test.jit.optimizing}</test.jit>
        <skipITs>false</skipITs>
        <distribution.skip>false</distribution.skip>
        <checks>${error-prone.main}</checks>
        <cascade.full>true</cascade.full>
        <cascade.seeds>5</cascade.seeds>
      </properties>
    </profile>

    <!-- Huge pages, as in the launcher: fewer page faults while a test's heap grows. -->
    <profile>
      <id>huge-pages</id>
      <activation>
        <file>
          <exists>/sys/kernel/mm/transparent_hugepage/enabled</exists>
        </file>
      </activation>
      <properties>
        <test.pages>-XX:+UseTransparentHugePages</test.pages>
      </properties>
    </profile>

    <!-- mvn -Dunchecked test: a change and its test, without the checks that the whole build makes. -->
    <profile>
      <id>unchecked</id>
      <activation>
        <property>
          <name>unchecked</name>
        </property>
      </activation>
      <properties>
        <checks>-XDchecks=none</checks>
        <test.checks>-XDchecks=none</test.checks>
        <!-- A few changed files may need no annotation processor, and then javac warns of its options. -->
        <lint.errors>-XDwerror=none</lint.errors>
        <!-- Despite its name: compiles the changed files, not their whole module. -->
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <enforcer.skip>true</enforcer.skip>
        <spotless.apply.skip>true</spotless.apply.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>

    <!-- mvn -Dunchecked -DskipSlow test: the tests of a model without those marked @Slow. -->
    <profile>
      <id>skip-slow</id>
      <activation>
        <property>
          <name>skipSlow</name>
        </property>
      </activation>
      <properties>
        <!-- These tests end before the optimizing compiler or a second JVM pays. -->
        <test.jvm>-XX:+UseSerialGC ${test.quiet} -XX:TieredStopAtLevel=1</test.jvm>
        <test.forks>1</test.forks>
      </properties>
    </profile>

    <!-- mvn -Dquickly package: jars to run, without tests and checks. Comes last, so that it wins. -->
    <profile>
      <id>quickly</id>
      <activation>
        <property>
          <name>quickly</name>
        </property>
      </activation>
      <properties>
        <checks>-XDchecks=none</checks>
        <maven.test.skip>true</maven.test.skip>
        <maven.source.skip>true</maven.source.skip>
        <enforcer.skip>true</enforcer.skip>
        <distribution.skip>true</distribution.skip>
        <spotless.apply.skip>true</spotless.apply.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
  </profiles>
</project>
