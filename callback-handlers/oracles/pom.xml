<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tallygate</groupId><artifactId>tallygate</artifactId><version>0.13.0</version><relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>tallygate-oracles</artifactId>
  <name>Tallygate oracles</name>
  <description>
    Official SDKs of payment providers as test oracles, and a Kafka broker as a test peer. Tests only: nothing of this
    is ever distributed.
  </description>

  <properties>
    <!-- The SDKs bring whatever they like; nothing here reaches a class path that runs in production. -->
    <enforcer.skip>true</enforcer.skip>
    <mdep.analyze.skip>true</mdep.analyze.skip>
  </properties>

  <dependencies>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-callback-handlers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tallygate</groupId><artifactId>tallygate-signature</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.stripe</groupId><artifactId>stripe-java</artifactId><version>34.1.0</version><scope>test</scope></dependency>
    <dependency>
      <groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>1.3.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.adyen</groupId><artifactId>adyen-java-api-library</artifactId><version>42.0.0</version><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.razorpay</groupId><artifactId>razorpay-java</artifactId><version>1.4.10</version><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.wechatpay-apiv3</groupId><artifactId>wechatpay-java</artifactId><version>0.2.17</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.alipay.sdk</groupId><artifactId>alipay-sdk-java</artifactId><version>4.40.734.ALL</version><scope>test</scope>
      <!-- Its old Bouncy Castle would shadow classes of the current one. -->
      <exclusions><exclusion><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk15on</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>com.braintreepayments.gateway</groupId><artifactId>braintree-java</artifactId><version>3.57.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.paypal.sdk</groupId><artifactId>rest-api-sdk</artifactId><version>1.14.0</version><scope>test</scope>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <!-- The broker itself, which the Kafka handler is tried against. -->
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.gocardless</groupId><artifactId>gocardless-pro</artifactId><version>9.22.0</version><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.squareup</groupId><artifactId>square</artifactId><version>47.1.0.20260819</version><scope>test</scope>
    </dependency>
    <dependency><groupId>com.mercadopago</groupId><artifactId>sdk-java</artifactId><version>3.2.1</version><scope>test</scope></dependency>
    <dependency><groupId>com.svix</groupId><artifactId>svix</artifactId><version>1.99.1</version><scope>test</scope></dependency>
    <dependency>
      <groupId>com.apple.itunes.storekit</groupId><artifactId>app-store-server-library</artifactId><version>5.2.0</version>
      <scope>test</scope>
    </dependency>
    <dependency><groupId>com.auth0</groupId><artifactId>java-jwt</artifactId><version>4.6.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- The SDKs refer to annotations that they do not bring. -->
            <arg>-Xlint:-classfile</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
