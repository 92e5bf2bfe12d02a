<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dbfs-commands</artifactId>
  <name>DBFS commands</name>
  <description>The file commands: patterns, traversals and parallel copies through the Java SDK.</description>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-host</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-sdk</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
