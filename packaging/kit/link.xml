<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.cascade</groupId>
  <artifactId>@ARTIFACT@</artifactId>
  <version>@VERSION@</version>
  <description>Part of Cascade's test kit. Its libraries lie at the end of a chain, so that Maven prefers your versions.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <dependencies>
    <dependency>
      <groupId>dev.cascade</groupId>
      <artifactId>@NEXT@</artifactId>
      <version>@VERSION@</version>
    </dependency>
  </dependencies>
</project>
