<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dbfs-raft</artifactId>
  <name>DBFS raft</name>
  <description>Replicates state machines: JRaft, RocksDB, the log, snapshots.</description>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-machine</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId></dependency>
    <dependency><groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-machine</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
