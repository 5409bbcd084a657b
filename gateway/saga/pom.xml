<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate-parent</artifactId><version>0.13.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-saga</artifactId>
  <name>Tallygate saga</name>
  <description>Runs steps with compensation, such as a checkout that awaits its payment.</description>

  <properties>
    <mutation.skip>${nightly.skip}</mutation.skip>
    <mutation.targets>*.saga.plan.SagaPlanner,*.saga.plan.PlanBuilder</mutation.targets>
    <mutation.tests>*.SagaPlannerTest</mutation.tests>
    <mutation.threshold>70</mutation.threshold>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-ledger</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-ledger</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
