<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.cascade</groupId>
    <artifactId>cascade</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>emulator-core</artifactId>
  <name>Cascade: core</name>

  <dependencies>
    <!-- Annotation of records that the compiler makes builders for; not needed at run time. -->
    <dependency>
      <groupId>io.soabase.record-builder</groupId>
      <artifactId>record-builder-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-typed_${scala.binary.version}</artifactId>
    </dependency>
    <!-- The classic module: cluster-typed would add distributed data and its native database, lmdb. -->
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster_${scala.binary.version}</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jdk8</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-rng-simple</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-rng-sampling</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-statistics-distribution</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.cel</groupId>
      <artifactId>cel</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <!-- The port for real clients; unlike the JDK's server it can reset a connection, and sees a client leave. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>

    <!-- The agent rewrites classes with it. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
    </dependency>

    <!-- What the test kit builds on; whoever tests with it has them. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>compile</scope>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-actor-testkit-typed_${scala.binary.version}</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Checks that the generated schema says what the reader says. -->
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-statistics-inference</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The build's version: the release's number, and a hash of the paths and contents of all modules' main sources. -->
            <id>version</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <checksum algorithm="SHA-256" totalproperty="sources" forceoverwrite="true"
                          todir="${project.build.directory}/checksums">
                  <fileset dir="${project.basedir}/.." includes="pom.xml emulator-*/pom.xml emulator-*/src/main/**"/>
                </checksum>
                <!-- An unchanged file keeps its date, so that the jar is not packed again. -->
                <concat destfile="${project.build.directory}/version.txt">${cascade.version}+${sources}</concat>
                <copy todir="${project.build.outputDirectory}/dev/cascade/run" overwrite="true">
                  <fileset file="${project.build.directory}/version.txt">
                    <different targetdir="${project.build.outputDirectory}/dev/cascade/run"/>
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The test kit shares a class path with the user's application, so the jar has private copies of three libraries: an older ASM cannot read the JDK,
         CEL fails with a protobuf older than its own, and Spring's clients and servers offer CBOR once they find it.
         The launcher's quick build needs no copies, and saves their time. -->
    <profile>
      <id>shaded</id>
      <activation>
        <property>
          <name>!quickly</name>
        </property>
      </activation>
      <properties>
        <!-- Otherwise the next build would shade the shaded jar. -->
        <maven.jar.forceCreation>true</maven.jar.forceCreation>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-shade-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>shade</goal>
                </goals>
                <configuration>
                  <artifactSet>
                    <includes>
                      <include>dev.cel:*</include>
                      <include>com.google.protobuf:*</include>
                      <include>com.google.guava:*</include>
                      <include>org.antlr:*</include>
                      <include>org.ow2.asm:*</include>
                      <include>org.threeten:*</include>
                      <include>com.fasterxml.jackson.dataformat:jackson-dataformat-cbor</include>
                    </includes>
                  </artifactSet>
                  <relocations>
                    <relocation>
                      <pattern>cel.parser.internal.</pattern>
                      <shadedPattern>shaded.cascade.cel.parser.internal.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>dev.cel.</pattern>
                      <shadedPattern>shaded.cascade.dev.cel.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>com.google.protobuf.</pattern>
                      <shadedPattern>shaded.cascade.com.google.protobuf.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>com.google.common.</pattern>
                      <shadedPattern>shaded.cascade.com.google.common.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>com.google.thirdparty.</pattern>
                      <shadedPattern>shaded.cascade.com.google.thirdparty.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>com.google.api.</pattern>
                      <shadedPattern>shaded.cascade.com.google.api.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>com.google.rpc.</pattern>
                      <shadedPattern>shaded.cascade.com.google.rpc.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>org.antlr.</pattern>
                      <shadedPattern>shaded.cascade.org.antlr.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>org.objectweb.asm.</pattern>
                      <shadedPattern>shaded.cascade.org.objectweb.asm.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>org.threeten.</pattern>
                      <shadedPattern>shaded.cascade.org.threeten.</shadedPattern>
                    </relocation>
                    <relocation>
                      <pattern>com.fasterxml.jackson.dataformat.cbor.</pattern>
                      <shadedPattern>shaded.cascade.com.fasterxml.jackson.dataformat.cbor.</shadedPattern>
                    </relocation>
                  </relocations>
                  <filters>
                    <filter>
                      <artifact>*:*</artifact>
                      <excludes>
                        <exclude>**/module-info.class</exclude>
                        <exclude>**/*.proto</exclude>
                        <exclude>META-INF/proguard/**</exclude>
                        <exclude>META-INF/services/com.fasterxml.*</exclude>
                        <exclude>META-INF/services/java.*</exclude>
                      </excludes>
                    </filter>
                  </filters>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn -Pbench -pl emulator-core verify [-Dbench="NameOfABenchmark -f 1"]: compiles src/jmh/java and runs it
         with JMH, or by a class with a main method (-Dbench.main=dev.cascade.engine.NetworkRatio). Kept apart from target/test-classes; no test runs, and the code that JMH generates is not ours
         to lint. -->
    <profile>
      <id>bench</id>
      <properties>
        <bench></bench>
        <bench.main>org.openjdk.jmh.Main -rf json -rff ${project.build.directory}/bench.json</bench.main>
        <skipTests>true</skipTests>
        <skipITs>true</skipITs>
        <test.classes>${project.build.directory}/bench-classes</test.classes>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-core</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- What others are measured with, beside Cascade. -->
        <dependency>
          <groupId>nl.tudelft.simulation</groupId>
          <artifactId>dsol-core</artifactId>
          <version>4.2.3</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>add-benchmarks</id>
                <phase>generate-test-sources</phase>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/jmh/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <proc>full</proc>
                  <compilerArgs combine.self="override"/>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>org.openjdk.jmh</groupId>
                      <artifactId>jmh-generator-annprocess</artifactId>
                      <version>${jmh.version}</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>run-benchmarks</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>-Xms3g -Xmx3g -XX:+UseParallelGC -classpath %classpath ${bench.main} ${bench}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
