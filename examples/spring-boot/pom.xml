<?xml version="1.0" encoding="UTF-8"?>
<!-- An ordinary Spring Boot project. docs/cookbook/spring-boot.md explains its tests, and how to run them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>

  <groupId>com.example</groupId>
  <artifactId>spring-boot-shop</artifactId>
  <version>1</version>

  <properties>
    <java.version>25</java.version>
    <maven-surefire-plugin.version>3.7.0</maven-surefire-plugin.version>
    <!-- The folder that Cascade's zip unpacks to. Not needed after mvn install in Cascade's source tree. -->
    <cascade.home>${project.basedir}/../..</cascade.home>
    <argLine>-XX:+EnableDynamicAgentLoading --sun-misc-unsafe-memory-access=allow</argLine>
  </properties>

  <repositories>
    <repository>
      <id>cascade</id>
      <url>file://${cascade.home}/repository</url>
    </repository>
  </repositories>

  <dependencies>
    <!-- Boot 4 prefers the name spring-boot-starter-webmvc, but this project also builds with Boot 3.5. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-web</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>

    <!-- Brings JUnit, AssertJ and Awaitility. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.cascade</groupId>
      <artifactId>emulator-models</artifactId>
      <version>0.8.0-SNAPSHOT</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
