<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version></parent>
  <!-- Programs and gateway extensions depend on this artifact by name. -->
  <artifactId>dbfs-services</artifactId>
  <name>DBFS gateway</name>
  <description>Files for programs without a mount, over gRPC: the gateway.</description>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-support</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-client</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-sdk</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-supernode</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cluster</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cluster</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-machine</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-support</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-supernode</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
