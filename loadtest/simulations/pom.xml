<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate</artifactId><version>0.13.0</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-simulations</artifactId>
  <name>Tallygate simulations</name>
  <description>Gatling simulations of providers against a whole gateway. Tests only: nothing of this is ever distributed.</description>

  <properties>
    <!-- The simulations are test sources. -->
    <maven.test.skip>false</maven.test.skip>
    <!-- Gatling brings what it likes; nothing here reaches a class path that runs in production. -->
    <enforcer.skip>true</enforcer.skip>
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <load>Steady</load>
    <load.home>${project.basedir}/../../gateway/target/tallygate</load.home>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-loadtest</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-callback-handlers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-signature</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>io.gatling.highcharts</groupId><artifactId>gatling-charts-highcharts</artifactId><version>${gatling-charts.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Only orders the parallel build. -->
    <dependency>
      <groupId>tallygate</groupId><artifactId>tallygate-gateway</artifactId><version>${project.version}</version><type>pom</type>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Scala's classes refer to annotations that they do not bring. -->
            <arg>-Xlint:-classfile</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- mvn -Pload -DskipTests verify -Dload=Steady: builds the gateway, starts it, loads it, writes target/gatling/…/index.html -->
      <plugin>
        <groupId>io.gatling</groupId>
        <artifactId>gatling-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>integration-test</phase>
            <goals><goal>test</goal></goals>
            <configuration>
              <simulationClass>tallygate.simulations.${load}Simulation</simulationClass>
              <jvmArgs>
                <jvmArg>--enable-native-access=ALL-UNNAMED</jvmArg>
                <jvmArg>-Xmx1g</jvmArg>
                <jvmArg>-Dload.home=${load.home}</jvmArg>
                <jvmArg>-Dload.folder=${project.build.directory}</jvmArg>
                <jvmArg>-Dfile.encoding=UTF-8</jvmArg>
                <!-- Gatling's update check has no switch. An invalid proxy port ends it before it connects;
                     simulations ignore this proxy. -->
                <jvmArg>-Dhttps.proxyHost=localhost</jvmArg>
                <jvmArg>-Dhttps.proxyPort=65536</jvmArg>
              </jvmArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
