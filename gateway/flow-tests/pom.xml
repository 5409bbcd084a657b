<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate-parent</artifactId><version>0.13.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-flow-tests</artifactId>
  <name>Tallygate flow tests</name>
  <description>Tests of the whole gateway in the test's JVM, on a real database, with a stepped clock.</description>

  <properties>
    <!-- Each fork starts its own servers, on its own ports. -->
    <forkCount>${flows.forks}</forkCount>
    <test.jit>${flows.jit}</test.jit>
    <javac.jit>4</javac.jit>
    <!-- The longest classes are in the package stepped. One that came last would run alone. -->
    <surefire.runOrder>reversealphabetical</surefire.runOrder>
    <!-- These tests use whatever the gateway brings. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-gateway</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-ledger</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency>
      <groupId>tallygate</groupId><artifactId>tallygate-reconcile</artifactId><type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-saga</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-admin</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-gateway</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.icegreen</groupId><artifactId>greenmail-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
