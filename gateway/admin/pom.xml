<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate-parent</artifactId><version>0.13.0</version>
    <relativePath>../parent/pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-admin</artifactId>
  <name>Tallygate admin</name>
  <description>The management API and console, operators' actions, users and tokens.</description>

  <properties>
    <!-- All remaining modules wait for this one, so its tests have both cores. -->
    <forkCount>2</forkCount>
    <mutation.skip>${nightly.skip}</mutation.skip>
    <mutation.targets>*.account.LoginRateLimiter,*.web.ShopCallLimiter</mutation.targets>
    <mutation.tests>*.LoginRateLimiterTest,*.ShopCallLimiterTest</mutation.tests>
    <mutation.threshold>60</mutation.threshold>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-ledger</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-reconcile</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-saga</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-csv</artifactId></dependency>
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId></dependency>
    <dependency><groupId>com.linecorp.armeria</groupId><artifactId>armeria</artifactId></dependency>
    <dependency><groupId>org.reactivestreams</groupId><artifactId>reactive-streams</artifactId></dependency>
    <!-- annotations in Armeria's classes, without which the compiler warns -->
    <dependency><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId></dependency>
    <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>htmx.org</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-platform</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-ledger</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency>
      <groupId>tallygate</groupId><artifactId>tallygate-reconcile</artifactId><type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-saga</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- the console's templates as classes: no template is read, parsed or compiled at run time -->
        <groupId>gg.jte</groupId>
        <artifactId>jte-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>generate-sources</phase>
            <goals><goal>generate</goal></goals>
            <configuration>
              <sourceDirectory>${project.basedir}/src/main/jte</sourceDirectory>
              <contentType>Html</contentType>
              <trimControlStructures>true</trimControlStructures>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The generator rewrites every file. They get the newest template's date, or every build would compile the whole module.
             The Ant plugin would ask for the test jars, which mvn compile does not build. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>keep-template-dates</id>
            <phase>process-sources</phase>
            <goals><goal>bsh-property</goal></goals>
            <configuration>
              <source>
                import org.codehaus.plexus.util.FileUtils;
                long newest = project.file.lastModified();
                for (template : FileUtils.getFiles(new File(project.basedir, "src/main/jte"), "**", null)) {
                  newest = Math.max(newest, template.lastModified());
                }
                for (generated : FileUtils.getFiles(new File(project.build.directory, "generated-sources/jte"), "**", null)) {
                  generated.setLastModified(newest);
                }
              </source>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
