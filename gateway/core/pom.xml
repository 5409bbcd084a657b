<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate-parent</artifactId><version>0.13.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-core</artifactId>
  <name>Tallygate core</name>
  <description>Verifies a callback, commits it, acknowledges it and delivers it with retries.</description>

  <properties>
    <forkCount>2</forkCount>
    <!-- CallbackPathTest takes longest, so it must not come last. -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
    <mutation.skip>${nightly.skip}</mutation.skip>
    <mutation.targets>*.ingest.commit.Submission,*.worker.outcome.TransitionPolicy</mutation.targets>
    <mutation.tests>*.SubmissionTest,*.TransitionPolicyTest</mutation.tests>
    <mutation.threshold>80</mutation.threshold>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-guard</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-receiver</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-all</artifactId></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId></dependency>
    <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-circuitbreaker</artifactId></dependency>
    <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-core</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-mysql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency>
      <groupId>tallygate</groupId><artifactId>tallygate-callback-handlers</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
