<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate</artifactId><version>0.13.0</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-spring-boot-starter</artifactId>
  <name>Tallygate Spring Boot starter</name>
  <description>Turns an annotated method into a receiver, and a class into a saga participant.</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <!-- The application brings its own versions of Spring and of what Spring needs. -->
    <enforcer.skip>true</enforcer.skip>
    <mdep.analyze.skip>true</mdep.analyze.skip>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-receiver</artifactId><version>${project.version}</version></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId><version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId><version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>3.3.1</version><scope>provided</scope></dependency>
    <!-- Annotations in Spring's classes, without which the compiler warns. -->
    <dependency><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin><artifactId>maven-source-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
