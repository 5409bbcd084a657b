<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate-parent</artifactId><version>0.13.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-ledger</artifactId>
  <name>Tallygate ledger</name>
  <description>Books each movement of money once, tracks discrepancies, and forwards to unchanged shops.</description>

  <properties>
    <!-- All remaining modules wait for this one, so its tests have both cores. -->
    <forkCount>2</forkCount>
    <mutation.skip>${nightly.skip}</mutation.skip>
    <mutation.planners>*.payment.*Planner,*.hand.HandSettlement,*.check.PaymentRebuilder,*.payment.LogRecord</mutation.planners>
    <mutation.planner-parts>*.plan.TaskScheduler,*.plan.FactSet,*.plan.RouteTasks,*.plan.TaskDraft</mutation.planner-parts>
    <mutation.classes>tallygate.gateway.ledger.*,${mutation.planners},${mutation.planner-parts}</mutation.classes>
    <mutation.targets>${mutation.classes}</mutation.targets>
    <mutation.tests>tallygate.gateway.ledger.*Test,*.BookingPlannerTest,*.HandPlannerTest,*.PaymentRebuilderTest</mutation.tests>
    <mutation.threshold>93</mutation.threshold>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
