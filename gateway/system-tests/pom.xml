<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate-parent</artifactId><version>0.13.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-system-tests</artifactId>
  <name>Tallygate system tests</name>
  <description>Tests with processes, brokers or a browser, and checks of the deployment files, the manual and the sources.</description>

  <properties>
    <!-- Each fork starts its own servers, on its own ports. -->
    <forkCount>${flows.forks}</forkCount>
    <test.jit>${flows.jit}</test.jit>
    <javac.jit>4</javac.jit>
    <!-- The longest classes are in the package stepped. One that came last would run alone. -->
    <surefire.runOrder>reversealphabetical</surefire.runOrder>
    <!-- These tests use whatever the gateway brings. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <test-jar.skip>true</test-jar.skip>
    <!-- The formatter reads sources with javac's own parser. -->
    <test.module-options>-XX:VMOptionsFile=../../.mvn/javac-internals.options</test.module-options>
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
    <dependency>
      <groupId>tallygate</groupId><artifactId>tallygate-flow-tests</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>helm-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.marcnuri.helm-java</groupId><artifactId>linux-amd64</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.palantir.javaformat</groupId><artifactId>palantir-java-format</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <argLine>${argLine} ${test.jvm} -XX:ReservedCodeCacheSize=200m -Xmx1g</argLine>
          <groups>${packaged.selected}</groups>
          <forkCount>${flows.forks}</forkCount>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <environmentVariables>
            <TALLYGATE_LANG>en</TALLYGATE_LANG>
            <TALLYGATE_JAVA_OPTS>-XX:TieredStopAtLevel=1</TALLYGATE_JAVA_OPTS>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The packaged tests start the program hundreds of times, and an AOT cache makes each start cheaper. They
                 also pass without it. -->
            <id>record-start</id>
            <phase>pre-integration-test</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${quick}</skip>
              <target>
                <exec executable="${project.basedir}/../target/tallygate/bin/tallygate" failifexecutionfails="false"
                      output="${project.build.directory}/record-start.log">
                  <arg value="record-start"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- This module is the last one. -->
            <id>list-skipped-tests</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                <loadresource property="skipped" quiet="true">
                  <concat><fileset dir="${project.basedir}/.." includes="target/skipped-tests.txt,*/target/skipped-tests.txt"/></concat>
                  <filterchain><sortfilter/><uniqfilter/></filterchain>
                </loadresource>
                <echo unless:set="skipped" level="info" message="No test was skipped for a missing prerequisite."/>
                <echo if:set="skipped" message="Skipped for a missing prerequisite:${line.separator}${skipped}"/>
                <echo if:set="skipped" message="To install the servers and tools, run .ci/install-test-dependencies"/>
                <fail if:set="skipped" if="tallygate.test.fail-on-skip" message="Tests were skipped."/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <dependencies>
        <!-- Has the example shop built before the tests that run it. -->
        <dependency>
          <groupId>tallygate</groupId><artifactId>tallygate-example-shop</artifactId><version>${project.version}</version><type>pom</type>
          <scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <!-- The broker for the bad-day tables. -->
        <dependency>
          <groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version><scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>restore-on-oldest-mysql</id>
                <goals><goal>integration-test</goal><goal>verify</goal></goals>
                <configuration>
                  <skip>${nightly.skip}</skip>
                  <test>BackupIT#restoresOnMySql</test>
                  <groups>nightly</groups>
                  <summaryFile>${project.build.directory}/failsafe-reports/summary-on-oldest-mysql.xml</summaryFile>
                  <reportNameSuffix>oldest-mysql</reportNameSuffix>
                  <systemPropertyVariables>
                    <tallygate.test.mysql-version>${mysql.oldest}</tallygate.test.mysql-version>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>restore-on-newest-mysql</id>
                <goals><goal>integration-test</goal><goal>verify</goal></goals>
                <configuration>
                  <skip>${nightly.skip}</skip>
                  <test>BackupIT#restoresOnMySql</test>
                  <groups>nightly</groups>
                  <summaryFile>${project.build.directory}/failsafe-reports/summary-on-newest-mysql.xml</summaryFile>
                  <reportNameSuffix>newest-mysql</reportNameSuffix>
                  <systemPropertyVariables>
                    <tallygate.test.mysql-version>${mysql.newest}</tallygate.test.mysql-version>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
