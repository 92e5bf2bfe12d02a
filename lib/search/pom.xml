<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dbfs-search</artifactId>
  <name>DBFS search</name>
  <description>The index that finds files by name, owner, size, time and tags.</description>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-names</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId></dependency>
    <!-- Reads the indexes that earlier releases wrote with Lucene 9. -->
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-backward-codecs</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-machine</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
