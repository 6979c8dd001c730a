<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.cascade</groupId>
    <artifactId>cascade</artifactId>
    <version>0.8.0-SNAPSHOT</version>
  </parent>

  <artifactId>emulator-cli</artifactId>
  <name>Cascade: command line</name>

  <dependencies>
    <dependency>
      <groupId>dev.cascade</groupId>
      <artifactId>emulator-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.cascade</groupId>
      <artifactId>emulator-models</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>

    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.contrastsecurity</groupId>
      <artifactId>java-sarif</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- No version in the name: the launcher looks for this file. -->
    <finalName>emulator-cli</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>**/versions.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>**/versions.properties</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- picocli's processor checks the annotations; native-image files are of no use here. -->
                <arg>-Adisable.reflect.config</arg>
                <arg>-Adisable.resource.config</arg>
                <arg>-Adisable.proxy.config</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>info.picocli</groupId>
                  <artifactId>picocli-codegen</artifactId>
                  <version>${picocli.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/lib</outputDirectory>
          <archive>
            <manifest>
              <mainClass>dev.cascade.cli.CascadeMain</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              <!-- The class path in Maven's order; it names the files that the next plugin copies beside. -->
              <addClasspath>true</addClasspath>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-what-the-launcher-runs</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- What the libraries say of their licences, for the distribution. -->
            <id>licences-of-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <skip>${distribution.skip}</skip>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>dev.cascade</excludeGroupIds>
              <includes>META-INF/LICENSE*,META-INF/NOTICE*,META-INF/*/LICENSE*,META-INF/DEPENDENCIES,LICENSE*,NOTICE*</includes>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/licences</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The launcher builds again when a source is newer than this file. -->
            <id>stamp</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/lib" includes="emulator-*-*.jar" excludes="*-${project.version}.jar"/>
                <touch file="${project.build.directory}/built"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The test kit, as a Maven repository. -->
            <id>repository</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${distribution.skip}</skip>
              <target>
                <ant dir="${project.basedir}/../packaging/kit" target="zip" inheritall="false">
                  <property name="kit.version" value="${project.version}"/>
                  <property name="kit.repository" value="${project.build.directory}/repository"/>
                </ant>
                <!-- Scripts and tests expect one zip, and an earlier version's has another name. -->
                <delete dir="${project.build.directory}" includes="cascade-*.zip"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>completions</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${distribution.skip}</skip>
              <target>
                <mkdir dir="${project.build.directory}/completions"/>
                <java jar="${project.build.directory}/lib/emulator-cli.jar" fork="true" failonerror="true"
                      output="${project.build.directory}/completions/cascade.bash">
                  <jvmarg line="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"/>
                  <sysproperty key="cascade.home" file="${project.basedir}/.."/>
                  <arg line="completion bash"/>
                </java>
                <java jar="${project.build.directory}/lib/emulator-cli.jar" fork="true" failonerror="true"
                      output="${project.build.directory}/completions/cascade.fish">
                  <jvmarg line="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"/>
                  <sysproperty key="cascade.home" file="${project.basedir}/.."/>
                  <arg line="completion fish"/>
                </java>
                <copy file="${project.build.directory}/completions/cascade.bash"
                      tofile="${project.build.directory}/completions/cascade.zsh"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>list-licences</id>
            <phase>package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <skip>${distribution.skip}</skip>
              <includedScopes>compile,runtime</includedScopes>
              <excludedGroups>dev\.cascade</excludedGroups>
              <outputDirectory>${project.build.directory}/licences</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <skipAssembly>${distribution.skip}</skipAssembly>
              <finalName>cascade-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <descriptors>
                <descriptor>src/main/assembly/distribution.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
