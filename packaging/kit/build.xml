<?xml version="1.0" encoding="UTF-8"?>
<!-- Writes the test kit into a Maven repository, with the POMs that users' builds see (ADR 27).
     Maven calls the target of each module after it has installed that, and the target zip for the distribution.
     It sets kit.version and kit.repository. -->
<project name="kit" basedir=".">
  <property name="root" location="../.."/>
  <property name="group" location="${kit.repository}/dev/cascade"/>
  <tstamp>
    <format property="timestamp" pattern="yyyyMMdd.HHmmss" timezone="UTC" locale="en"/>
    <format property="updated" pattern="yyyyMMddHHmmss" timezone="UTC" locale="en"/>
  </tstamp>

  <!-- Copies a template of this folder, and fills it in. -->
  <macrodef name="write">
    <attribute name="template"/>
    <attribute name="artifact"/>
    <attribute name="as" default="@{artifact}-${kit.version}.pom"/>
    <element name="values" optional="true" implicit="true"/>
    <sequential>
      <!-- Maven installs a POM as a hard link, so a write into it would change the project's own file. -->
      <delete file="${group}/@{artifact}/${kit.version}/@{as}"/>
      <copy file="@{template}" tofile="${group}/@{artifact}/${kit.version}/@{as}" overwrite="true" encoding="UTF-8">
        <filterset>
          <filter token="ARTIFACT" value="@{artifact}"/>
          <filter token="VERSION" value="${kit.version}"/>
          <filter token="UPDATED" value="${updated}"/>
          <values/>
        </filterset>
      </copy>
    </sequential>
  </macrodef>

  <!-- Dates a snapshot, so that Maven prefers it to an older one. Maven ignores this file for a release. -->
  <property name="metadata" value="maven-metadata-local.xml"/>
  <property name="snapshot" value="&lt;localCopy>true&lt;/localCopy>"/>
  <macrodef name="date">
    <attribute name="artifact"/>
    <sequential>
      <write template="metadata.xml" artifact="@{artifact}" as="${metadata}">
        <filter token="SNAPSHOT" value="${snapshot}"/>
      </write>
    </sequential>
  </macrodef>

  <!-- A POM with one dependency. -->
  <macrodef name="link">
    <attribute name="from"/>
    <attribute name="to"/>
    <sequential>
      <delete file="${group}/@{from}/${kit.version}/_remote.repositories"/>
      <write template="link.xml" artifact="@{from}">
        <filter token="NEXT" value="@{to}"/>
      </write>
      <date artifact="@{from}"/>
    </sequential>
  </macrodef>

  <!-- A link to an empty jar. To depend on a mere POM would put that on Gradle's class path, where javac warns of it. -->
  <macrodef name="space">
    <attribute name="from"/>
    <attribute name="to"/>
    <sequential>
      <link from="@{from}" to="@{to}"/>
      <jar destfile="${group}/@{to}/${kit.version}/@{to}-${kit.version}.jar"/>
    </sequential>
  </macrodef>

  <target name="parent">
    <date artifact="cascade"/>
  </target>

  <!-- Of two versions of a library Maven takes the nearer one, whatever its scope. So the core's libraries lie at the
       end of a chain, eleven levels below it, where they lose against those of the user's project. -->
  <target name="emulator-core">
    <copy file="${group}/emulator-core/${kit.version}/emulator-core-${kit.version}.pom"
          tofile="${group}/kit-libraries/${kit.version}/kit-libraries-${kit.version}.pom" overwrite="true" encoding="UTF-8">
      <filterchain>
        <replacestring from="&lt;artifactId>emulator-core&lt;/artifactId>"
                       to="&lt;artifactId>kit-libraries&lt;/artifactId>"/>
      </filterchain>
    </copy>
    <delete file="${group}/kit-libraries/${kit.version}/_remote.repositories"/>
    <date artifact="kit-libraries"/>
    <space from="emulator-core" to="kit-spacer-a"/>
    <space from="kit-spacer-a" to="kit-spacer-b"/>
    <space from="kit-spacer-b" to="kit-spacer-c"/>
    <space from="kit-spacer-c" to="kit-spacer-d"/>
    <space from="kit-spacer-d" to="kit-spacer-e"/>
    <space from="kit-spacer-e" to="kit-spacer-f"/>
    <space from="kit-spacer-f" to="kit-spacer-g"/>
    <space from="kit-spacer-g" to="kit-spacer-h"/>
    <space from="kit-spacer-h" to="kit-spacer-i"/>
    <space from="kit-spacer-i" to="kit-libraries"/>
  </target>

  <!-- The models need no library that the core lacks. -->
  <target name="emulator-models">
    <link from="emulator-models" to="emulator-core"/>
  </target>

  <!-- Nobody depends on the command line, so it keeps its own POM. -->
  <target name="emulator-cli"/>

  <target name="zip">
    <delete dir="${group}"/>
    <copy file="${root}/pom.xml" tofile="${group}/cascade/${kit.version}/cascade-${kit.version}.pom"/>
    <copy file="${root}/emulator-core/dependency-reduced-pom.xml"
          tofile="${group}/emulator-core/${kit.version}/emulator-core-${kit.version}.pom"/>
    <copy todir="${group}">
      <fileset dir="${root}" includes="emulator-*/target/emulator-*-${kit.version}.jar emulator-*/target/emulator-*-${kit.version}-sources.jar"/>
      <regexpmapper from="(.*)/target/(.*)" to="\1/${kit.version}/\2" handledirsep="true"/>
    </copy>
    <antcall>
      <target name="parent"/>
      <target name="emulator-core"/>
      <target name="emulator-models"/>
      <param name="metadata" value="maven-metadata.xml"/>
      <param name="snapshot" value="&lt;timestamp>${timestamp}&lt;/timestamp>&lt;buildNumber>1&lt;/buildNumber>"/>
    </antcall>
    <!-- Maven replaces a snapshot that it has only by one with a timestamp. The plain names are for those who copy the
         folder into their local repository. -->
    <copy todir="${group}">
      <fileset dir="${group}"/>
      <regexpmapper from="^(.*)-SNAPSHOT([^/]*)$$" to="\1-${timestamp}-1\2" handledirsep="true"/>
    </copy>
    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="${group}"/>
    </checksum>
  </target>
</project>
