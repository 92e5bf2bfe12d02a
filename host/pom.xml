<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version></parent>
  <artifactId>dbfs-host</artifactId>
  <name>DBFS host</name>
  <description>Finds the system, the credentials and the running services of the local host.</description>
  <dependencies>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-rpc</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-admin</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-daemon</artifactId></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-services</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.dbfs</groupId><artifactId>dbfs-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
