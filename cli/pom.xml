<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version></parent>
  <artifactId>dbfs-cli</artifactId>
  <name>DBFS command</name>
  <description>The dbfs command, which parses arguments and prints results.</description>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-setup</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-backup</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-commands</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-csi</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-support</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-cluster</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-machine</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-support</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-supernode</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
