<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.dbfs</groupId><artifactId>dbfs</artifactId><version>0.4.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>dbfs-native</artifactId>
  <name>DBFS native</name>
  <description>The few system calls that the JDK lacks.</description>
  <dependencies>
    <dependency><groupId>com.github.jnr</groupId><artifactId>jnr-ffi</artifactId></dependency>
  </dependencies>
</project>
