<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dbfs-rpc</artifactId>
  <name>DBFS rpc</name>
  <description>The transport: gRPC, the framed protocol, and calls that follow the leader of a Raft group.</description>
  <properties><testJar.skip>false</testJar.skip></properties>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-security</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-security</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
