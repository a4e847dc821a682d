<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>service-hosts</artifactId>
  <name>Quorate: service-hosts</name>
  <description>Keeps unmodified servers in step with a log of packets, and votes on their replies.</description>

  <properties>
    <module.name>io.quorate.fabric.hosts</module.name>
    <!-- It offers no types to programs. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>fabric-description</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <!-- Users of the test kit have only jars, so the preloaded library is compiled from this one. -->
    <resources>
      <resource>
        <directory>src/main/c</directory>
        <targetPath>io/quorate/hosts/process/c</targetPath>
        <includes>
          <include>*.c</include>
          <include>*.h</include>
        </includes>
      </resource>
      <resource>
        <directory>../../build</directory>
        <targetPath>io/quorate/hosts/process/c</targetPath>
        <includes>
          <include>clock-library</include>
        </includes>
      </resource>
    </resources>
    <plugins>
    </plugins>
  </build>

  <profiles>
    <!-- A build that skips tests makes no jar of them. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.quorate</groupId>
          <artifactId>fixtures</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.quorate</groupId>
          <artifactId>fabric-description</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
