<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>tallygate</groupId><artifactId>tallygate</artifactId><version>0.3.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>tallygate-baselines</artifactId>
  <name>Tallygate baselines</name>
  <description>A plain Spring Boot callback service and db-scheduler, measured beside the gateway. Never distributed.</description>

  <properties>
    <!-- What these frameworks bring reaches no class path that runs in production. -->
    <enforcer.skip>true</enforcer.skip>
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <spring-boot.version>3.5.5</spring-boot.version>
    <db-scheduler.version>16.0.0</db-scheduler.version>
    <baseline.url>jdbc:mysql://127.0.0.1:3306/tallygate</baseline.url>
    <baseline.user>tallygate</baseline.user>
    <baseline.database-pid>0</baseline.database-pid>
    <baseline.part>intake</baseline.part>
    <baseline.peers/>
    <baseline.rounds>3</baseline.rounds>
    <baseline.seconds>6</baseline.seconds>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-loadtest</artifactId></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId><version>${spring-boot.version}</version>
      <exclusions><exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-logging</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId><version>${spring-boot.version}</version>
      <exclusions><exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-logging</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.github.kagkarlsson</groupId><artifactId>db-scheduler</artifactId><version>${db-scheduler.version}</version></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- mvn -Pbaselines -DskipTests verify -Dbaseline.url=jdbc:mysql://… (password in TALLYGATE_BASELINE_PASSWORD) -->
      <id>baselines</id>
      <dependencies>
        <!-- Only orders the parallel build. -->
        <dependency>
          <groupId>tallygate</groupId><artifactId>tallygate-gateway</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>integration-test</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <skip>false</skip>
                  <executable>java</executable>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>tallygate.baselines.Compare</argument>
                    <argument>--url=${baseline.url}</argument>
                    <argument>--user=${baseline.user}</argument>
                    <argument>--database-pid=${baseline.database-pid}</argument>
                    <argument>--part=${baseline.part}</argument>
                    <argument>--peers=${baseline.peers}</argument>
                    <argument>--rounds=${baseline.rounds}</argument>
                    <argument>--seconds=${baseline.seconds}</argument>
                    <argument>--home=${project.basedir}/../../gateway/target/tallygate</argument>
                    <argument>--directory=${project.build.directory}/compare</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
