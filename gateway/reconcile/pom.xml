<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate-parent</artifactId><version>0.13.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-reconcile</artifactId>
  <name>Tallygate reconcile</name>
  <description>Compares the ledger with statements and provider APIs, recovers lost callbacks and reports the books.</description>

  <properties>
    <mutation.skip>${nightly.skip}</mutation.skip>
    <mutation.targets>*.reconcile.run.RowMatcher</mutation.targets>
    <mutation.tests>*.RowMatcherTest</mutation.tests>
    <mutation.threshold>55</mutation.threshold>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-ledger</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-csv</artifactId></dependency>
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId></dependency>
    <dependency><groupId>com.github.albfernandez</groupId><artifactId>juniversalchardet</artifactId></dependency>
    <!-- Needed by the xlsx reader. Declared here, or the SBOM takes it for a test dependency. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-ledger</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
