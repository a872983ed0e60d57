<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.gossip</groupId>
    <artifactId>gossip-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>gossip-samples</artifactId>
  <packaging>pom</packaging>
  <name>gossip samples</name>
  <description>Applications to run and to read; built with the rest, published nowhere.</description>

  <modules>
    <module>quickstart</module>
  </modules>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <profiles>
    <profile>
      <id>all-modules</id>
      <activation>
        <property>
          <name>!quickstart</name>
        </property>
      </activation>
      <modules>
        <module>minimal/stock</module>
        <module>minimal/shop</module>
        <module>admin</module>
        <module>console</module>
        <module>benchmarks/chaos</module>
        <module>benchmarks/drill</module>
        <module>benchmarks/eureka</module>
      </modules>
    </profile>
  </profiles>
</project>
