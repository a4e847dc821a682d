<?xml version="1.0" encoding="UTF-8"?>
<!-- Installed beside each library: sends a project that names a former version to the current one. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>${project.groupId}</groupId>
  <artifactId>${project.artifactId}</artifactId>
  <version>${former.revision}</version>
  <distributionManagement>
    <relocation>
      <version>${project.version}</version>
      <message>This version is no longer installed: write ${project.version}</message>
    </relocation>
  </distributionManagement>
</project>
