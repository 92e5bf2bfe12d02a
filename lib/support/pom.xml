<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dbfs-support</artifactId>
  <name>DBFS support</name>
  <description>Support for servers and mounts: the audit log, host statistics, HTTP, metrics and cache invalidation.</description>
  <properties><testJar.skip>false</testJar.skip></properties>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>com.github.oshi</groupId><artifactId>oshi-core</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-model</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-security</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
