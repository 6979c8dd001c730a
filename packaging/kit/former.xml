<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- Gradle follows no relocation to another version. The next line makes it read the .module file instead. -->
  <!-- do_not_remove: published-with-gradle-metadata -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.cascade</groupId>
  <artifactId>@ARTIFACT@</artifactId>
  <version>@VERSION@</version>
  <packaging>pom</packaging>
  <distributionManagement>
    <relocation>
      <version>@CURRENT@</version>
      <message>This version leads to the Cascade that was installed last. To stay on one, name @CURRENT@.</message>
    </relocation>
  </distributionManagement>
</project>
