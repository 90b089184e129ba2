<!-- The builder's tests need a small library with several releases. It needn't be a Raft. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>whitewater</groupId>
  <artifactId>alone</artifactId>
  <version>0-SNAPSHOT</version>

  <properties>
    <library.version>1.3.0</library.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.opentest4j</groupId>
      <artifactId>opentest4j</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
