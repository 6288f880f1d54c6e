<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ordeal.systems</groupId>
    <artifactId>systems</artifactId>
    <version>1</version>
  </parent>

  <artifactId>sets</artifactId>

  <dependencies>
    <dependency>
      <groupId>io.ordeal</groupId>
      <artifactId>ordeal-junit</artifactId>
      <version>0.2.0-SNAPSHOT</version>
    </dependency>
  </dependencies>
</project>
