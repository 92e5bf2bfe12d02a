<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version></parent>
  <artifactId>dbfs-test</artifactId>
  <name>DBFS test</name>
  <description>Tests of real processes, mounts and faults.</description>
  <properties>
    <!-- The architecture rules load all classes of the project at once. -->
    <surefire.heap>1g</surefire.heap>
  </properties>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-common</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-supernode</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cluster</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-fuse-mount</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-machine</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-support</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-supernode</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <profiles>
    <profile>
      <!-- scripts/system-tests/fuzz takes its class path from this module. -->
      <id>fuzz</id>
      <dependencies>
        <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
