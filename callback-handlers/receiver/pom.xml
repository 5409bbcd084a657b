<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate</artifactId><version>0.13.0</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-receiver</artifactId>
  <name>Tallygate receiver</name>
  <description>Verifies and books Tallygate's deliveries, for Java 8 and JDBC.</description>

  <properties>
    <!-- For the tests and the lint pass. The library itself is compiled for Java 8. -->
    <maven.compiler.release>17</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-guard</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin><artifactId>maven-source-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- Only for lint: on Java 8, the nullness annotations cause warnings that cannot be turned off singly. -->
            <id>default-compile</id>
            <configuration>
              <skipMain>${lint.skip}</skipMain>
              <outputDirectory>${project.build.directory}/lint-classes</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>java-8</id>
            <goals><goal>compile</goal></goals>
            <configuration><release>8</release><showWarnings>false</showWarnings></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
